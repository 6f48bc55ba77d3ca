package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Product;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReplicaEvacuationTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");

    @Test
    void theVerdictNamesAServiceWhoseReplicasAreAllOnTheMember() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m1"));

        assertThat(answer()).isEqualTo(Answer.NO);
        var image = scene.image();
        var briefing = VerdictBriefings.of(MemberVerdict.of(image, "m1"), image, ENGLISH);
        assertThat(
                        briefing.lines().stream()
                                .map(line -> ENGLISH.text(line.remark().sentences()))
                                .collect(Collectors.joining(" ")))
                .contains("Every running replica of db is on m1: db1, db2.", "can interrupt db")
                .doesNotContain("moves first, to");
    }

    @Test
    void aStoppedFrozenOrUnreachableReplicaDoesNotServe() {
        scene.add(replica("db1", "m1"))
                .add(replica("db2", "m2").status(StatusCode.STOPPED))
                .add(replica("db3", "m2").status(StatusCode.FROZEN))
                .add(replica("db4", "m3"));
        assertThat(answer()).isEqualTo(Answer.AFTER_EVACUATION);

        scene.silent("m3");
        assertThat(cautions(plan())).startsWith("The service db is interrupted");
    }

    @Test
    void aReplicaThatMovesLiveDoesNotStop() {
        scene.add(replica("db1", "m1"))
                .add(replica("db2", "m1").vm().with("migration.stateful", "true"));

        assertThat(cautions(plan())).doesNotContain("interrupted");
        assertThat(MemberVerdict.of(scene.image(), "m1").risks())
                .noneMatch(risk -> risk.hazard().textKey().startsWith("replicas."));
    }

    @Test
    void warnsOfReplicasThatStayAndStop() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m1"));
        var plan = EvacuationForecast.of(scene.image(), "m1", EvacuationMode.STOP);

        assertThat(moves(plan)).isEmpty();
        assertThat(cautions(plan))
                .contains("The service db is interrupted", "stops or restarts (db1, db2)");
    }

    @Test
    void movesTwoReplicasOneAfterTheOtherToDifferentMembers() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m1")).running("m3", "x", "y", "z");

        assertThat(moves(plan())).containsExactly("db1 m2 awaited", "db2 m3");
        assertThat(cautions(plan())).doesNotContain("interrupted", "may share");
        assertThat(plan().steps().getLast().command().lines().toList())
                .startsWith("incus config set db1 volatile.evacuate.origin=m1", "incus stop db1")
                .endsWith("incus cluster evacuate m1");
    }

    @Test
    void avoidsTheMemberOfAnotherReplica() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m2")).running("m3", "x", "y");

        assertThat(moves(plan())).containsExactly("db1 m3");
    }

    @Test
    void theForecastOfTheOthersCountsTheMove() {
        scene.add(replica("db1", "m1")).running("m1", "web");
        scene.add(replica("db2", "m2")).running("m3", "y");

        assertThat(plan().instances())
                .extracting(InstanceForecast::destination)
                .containsExactly(new Destination.MovesTo("m3"), new Destination.MovesTo("m2"));
        assertThat(plan().counts()).extracting(MemberCount::after).containsExactly(0, 2, 2);
    }

    @Test
    void prefersAnotherFailureDomain() {
        scene.member("m2", "failure_domain", "a")
                .member("m3", "failure_domain", "a")
                .member("m4", "failure_domain", "b")
                .running("m4", "x", "y")
                .add(replica("db1", "m1"))
                .add(replica("db2", "m2"));

        assertThat(moves(plan())).containsExactly("db1 m4");
    }

    @Test
    void warnsWhereNoEligibleMemberIsFree() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m2")).scheduler("m3", "manual");

        assertThat(moves(plan())).containsExactly("db1 m2");
        assertThat(cautions(plan())).contains("db1 may share m2 with another replica of db.");
        assertThat(answer()).isEqualTo(Answer.AFTER_EVACUATION);
    }

    @Test
    void onlyWarnsUnderAScriptlet() {
        scene.add(replica("db1", "m1"))
                .add(replica("db2", "m2"))
                .config(
                        "instances.placement.scriptlet",
                        "def instance_placement(request, candidate_members):\n  set_target('m2')\n");

        assertThat(moves(plan())).containsExactly("db1 m2");
        assertThat(cautions(plan())).contains("db1 may share m2");
    }

    @Test
    void keepsTheClusterGroupThatAMoveWouldEraseOnLxd() {
        var lxd =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .add(replica("db1", "m1").with(Instance.CLUSTER_GROUP, "default"))
                        .add(replica("db2", "m2"))
                        .running("m3", "x", "y");
        var plan = EvacuationForecast.of(lxd.image(), "m1", EvacuationMode.AUTOMATIC);

        assertThat(moves(plan)).containsExactly("db1 m3");
        assertThat(plan.moves().getFirst().parts().getFirst().keys())
                .containsEntry(Instance.CLUSTER_GROUP, "default");
    }

    @Test
    void aRestoreMovesTheReplicasInTurn() {
        scene.status("Evacuated", "m1")
                .add(replica("db1", "m2").with(Instance.EVACUATE_ORIGIN, "m1"))
                .add(replica("db2", "m3").with(Instance.EVACUATE_ORIGIN, "m1"));
        assertThat(moves(restore())).containsExactly("db1 m1 awaited", "db2 m1");
        assertThat(cautions(restore())).doesNotContain("interrupted");
    }

    @Test
    void laterPlansNameAReplicaThatAnInterruptedMoveHasLeftStopped() {
        scene.add(
                        replica("db1", "m2")
                                .status(StatusCode.STOPPED)
                                .with(Instance.EVACUATE_ORIGIN, "m1"))
                .add(replica("db2", "m3").status(StatusCode.STOPPED))
                .add(replica("db3", "m3"));
        assertThat(cautions(plan()))
                .contains("The replica db1 is stopped, on m2.")
                .doesNotContain("db2");

        scene.status("Evacuated", "m1");
        assertThat(cautions(restore())).contains("The replica db1 is stopped, on m2.");
    }

    private static Guest replica(String name, String member) {
        return Guest.running(name).on(member).with(ApartRules.KEY, "db");
    }

    private Answer answer() {
        return MemberVerdict.of(scene.image(), "m1").answer();
    }

    private EvacuationForecast plan() {
        return EvacuationForecast.of(scene.image(), "m1", EvacuationMode.AUTOMATIC);
    }

    private RestoreForecast restore() {
        return RestoreForecast.of(scene.image(), "m1", RestoreMode.EVERYTHING);
    }

    private static List<String> moves(MaintenanceForecast plan) {
        return plan.moves().stream()
                .map(one ->
                        one.instances().getFirst().name()
                                + " "
                                + one.to()
                                + (one.awaited() ? " awaited" : ""))
                .toList();
    }

    private static String cautions(MaintenanceForecast plan) {
        return MaintenancePlan.of(plan, new StockCommands(Product.INCUS, "")).cautions().stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
