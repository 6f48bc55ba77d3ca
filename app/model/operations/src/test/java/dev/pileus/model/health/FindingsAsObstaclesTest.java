package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.status.MobilityTexts;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.members.MemberRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shows which plans the faults that Health reports block, and which they leave open.
class FindingsAsObstaclesTest {
    private static final InstanceKey DB = new InstanceKey("default", "db");
    private static final Guest GUEST =
            Guest.running("db")
                    .on("m1")
                    .device("root", "type=disk", "path=/", "pool=default")
                    .device("eth0", "type=nic", "network=lan");
    private static final PlanRequest MOVE = new InstanceRequest.Move(List.of(DB), "m2");
    private static final PlanRequest EVACUATE =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);
    private static final PlanRequest STOP_ALL =
            new MemberRequest.Evacuate("m1", EvacuationMode.STOP);
    private static final PlanRequest RESTORE =
            new MemberRequest.Restore("m1", RestoreMode.EVERYTHING, "");

    private final List<Record> observed = new ArrayList<>();
    private HealthScene cluster = HealthScene.ofThree();

    @BeforeEach
    void addNetwork() {
        cluster.networks.add(
                new Network(
                        Map.of(), "", "lan", "macvlan", List.of(), true, "Created", List.of(),
                        "default"));
    }

    @Test
    void everyCheckHasADecisionInTheManual() throws IOException {
        var rows = Files.readAllLines(Path.of("../../docs/health-obstacles.md"));
        var decided =
                rows.stream()
                        .filter(row -> row.startsWith("| `"))
                        .flatMap(row -> Stream.of(row.split("\\|", -1)[1].split(",")))
                        .map(code -> code.replace("`", "").strip());

        assertThat(decided)
                .as("Decide which steps the server refuses, and make them obstacles")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(CheckCode.values()).map(CheckCode::name).toList());
    }

    @Test
    void aHealthyClusterRefusesNothing() {
        cluster.scene.add(GUEST);

        assertThat(List.of(MOVE, EVACUATE, power(Power.RESTART)))
                .map(this::obstacles)
                .containsOnly("");
        assertThat(verdict()).isEqualTo(MemberVerdict.Answer.AFTER_EVACUATION);
    }

    @Test
    void storedBackupsBlockAMoveAndTheWayBack() {
        cluster.scene.add(GUEST);
        observed.add(new StoredBackups(Map.of(DB, 1), Map.of()));
        var move = new BalanceRequest.Move(DB, "m1", "m2", false, BalanceRequest.Reason.MEMORY);

        assertThat(finding("BACKUP_PINS")).isEqualTo("note db");
        assertThat(obstacles(MOVE)).contains("keep db from moving", "delete them");
        assertThat(obstacles(new BalanceRequest(List.of(move)))).contains("keep db from moving");
        assertThat(obstacles(EVACUATE)).contains("db could not return to m1");
        assertThat(verdict()).isEqualTo(MemberVerdict.Answer.NO);
        assertThat(List.of(STOP_ALL, power(Power.RESTART), new MemberRequest.Remove("m1")))
                .map(this::obstacles)
                .containsOnly("");
    }

    @Test
    void storedBackupsBlockARestoreThatMovesTheirInstance() {
        cluster.scene
                .status("Evacuated", "m1")
                .add(GUEST.on("m2").with(Instance.EVACUATE_ORIGIN, "m1"));
        assertThat(obstacles(RESTORE)).isEmpty();

        observed.add(new StoredBackups(Map.of(DB, 1), Map.of()));
        assertThat(obstacles(RESTORE)).contains("stored backups");
        assertThat(obstacles(new MemberRequest.Restore("m1", RestoreMode.SKIP, ""))).isEmpty();
    }

    @Test
    void nothingLeavesAnUntrustedMemberUnlessItMayHaveBeenRenamed() {
        cluster.scene.add(GUEST);
        cluster.certificates.removeFirst();

        assertThat(finding("CERT_MISSING")).isEqualTo("error m1");
        assertThat(List.of(MOVE, EVACUATE))
                .map(this::obstacles)
                .allMatch(text -> text.contains("do not trust m1"));
        assertThat(verdict()).isEqualTo(MemberVerdict.Answer.NO);

        cluster.certificates.add(new Certificate("old", "server", false, List.of(), "", "", "f"));
        assertThat(obstacles(MOVE)).isEmpty();
    }

    @Test
    void aTrustStoreThatLacksMostMembersProvesNothing() {
        cluster.scene.add(GUEST);
        cluster.certificates.subList(0, 2).clear();

        assertThat(obstacles(MOVE)).isEmpty();
    }

    @Test
    void aLostPoolBlocksItsUseButNotTheRebootThatMayMendIt() {
        cluster.scene.add(GUEST);
        lose(new Availability.Item("m1", Availability.Kind.POOL, "", "default"));

        assertThat(
                        List.of(
                                MOVE,
                                EVACUATE,
                                power(Power.RESTART),
                                new InstanceRequest.Snapshot(List.of(DB), "s")))
                .map(this::obstacles)
                .allMatch(text -> text.contains("pool default is unavailable"));
        assertThat(List.of(STOP_ALL, power(Power.STOP))).map(this::obstacles).containsOnly("");
    }

    @Test
    void aRunningInstanceOnALostPoolCanNeitherMoveNorStartAgain() {
        cluster.scene.add(GUEST);
        lose(new Availability.Item("m1", Availability.Kind.POOL, "", "default"));

        assertThat(HealthScene.said(MobilityTexts.of(image(), image().instances().getFirst())))
                .isEqualTo("no: the pool default is unavailable on m1");
        assertThat(Planner.plan(power(Power.STOP), PlanFacts.of(image(), "")).effects(image()))
                .map(effect -> effect.cause().statement())
                .containsExactly("instances.effect.noStart");
    }

    @Test
    void aLostNetworkBlocksOnlyTheMovesToItsMember() {
        cluster.scene.add(GUEST);
        lose(new Availability.Item("m2", Availability.Kind.NETWORK, "default", "lan"));

        assertThat(obstacles(MOVE)).contains("network lan is unavailable");
        assertThat(obstacles(new InstanceRequest.Move(List.of(DB), "m3"))).isEmpty();
    }

    @Test
    void anEvacuatedMemberStartsNothing() {
        cluster.scene.status("Evacuated", "m1").stopped("m1", "db");
        assertThat(obstacles(power(Power.START))).contains("Restore it first");

        cluster.scene.stopped("m2", "web");
        assertThat(obstacles(power(Power.START))).isEmpty();
    }

    @Test
    void aMachineThatCannotMoveLiveBlocksThatMode() {
        cluster.scene.add(GUEST.vm());

        assertThat(obstacles(new MemberRequest.Evacuate("m1", EvacuationMode.LIVE_MIGRATE)))
                .contains("migration.stateful");
    }

    @ParameterizedTest
    @CsvSource({"INCUS_6_0_4, true", "INCUS_NEWEST, false"})
    void aGroupThatIsGoneBlocksTheEvacuationWhereThatFails(Software software, boolean fails) {
        cluster = new HealthScene(software, "m1", "m2", "m3");
        cluster.scene.add(Guest.running("db").with(Instance.CLUSTER_GROUP, "gone"));

        assertThat(HealthScene.said(cluster.finding(CheckCode.NO_TARGET).remedy().advice()))
                .contains("Unset volatile.cluster.group");
        assertThat(obstacles(EVACUATE).contains("nowhere to go")).isEqualTo(fails);
    }

    @Test
    void findsAnOriginThatIsNoMember() {
        cluster.scene.add(GUEST.with(Instance.EVACUATE_ORIGIN, "gone"));

        assertThat(finding("STRANDED")).isEqualTo("note db");
    }

    private void lose(Availability.Item item) {
        observed.add(new Availability(Map.of(item, Availability.State.UNAVAILABLE)));
    }

    private PlanRequest power(Power power) {
        return InstanceRequest.ChangePower.of(power, image().instances(), false);
    }

    private MemberVerdict.Answer verdict() {
        return MemberVerdict.of(image(), "m1").answer();
    }

    private String finding(String code) {
        return HealthScene.outcome(
                HealthChecks.evaluate(image(), HealthSurvey.NONE, HealthScene.NOW), code);
    }

    private String obstacles(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(image(), "")).obstacles().stream()
                .map(obstacle -> HealthScene.said(obstacle.sentences()))
                .collect(Collectors.joining(" "));
    }

    private ClusterImage image() {
        var image = cluster.image();
        for (var value : observed) {
            image = image.withObservation(value);
        }
        return image;
    }
}
