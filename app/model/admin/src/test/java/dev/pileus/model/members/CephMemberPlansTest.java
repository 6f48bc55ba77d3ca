package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.Notice;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.Verdicts;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.status.FailureTexts;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What the console says and does about a member of a Ceph that Pileus has set up.
class CephMemberPlansTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final String MEMBER = "/1.0/cluster/members/m2";
    private static final String LAUNCHED =
            "[{\"project\":\"default\",\"name\":\"late\",\"location\":\"m2\"}]";

    private final FakeCeph ceph = new FakeCeph("m1", "m2", "m3", "m4");
    private final Scene scene = ceph.mark(Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4"));
    private final Script server = Script.start().acceptsWork();
    private final ServerClient client = server.client();
    private boolean cancelsInDrain;

    CephMemberPlansTest() throws Exception {
        var members = scene.image().members().stream().map(MemberImage::member).toList();
        server.answers("GET /1.0/cluster/members", Json.mapper().writeValueAsString(members))
                .answers("GET " + MEMBER, Json.mapper().writeValueAsString(members.get(1)))
                .answers("PUT " + MEMBER, "{}")
                .answers("/1.0/instances", "[]")
                .answers("DELETE " + MEMBER, "{}");
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private RemovalPlan removal() {
        var answer = CephRemovalPlan.ask(client, ceph, scene.image(), "m2");
        return RemovalPlan.of(
                scene.image(),
                "m2",
                Optional.of(Map.of()),
                PlanFacts.of(scene.image(), "").commands(),
                answer);
    }

    private static String texts(List<Remark> remarks) {
        return remarks.stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }

    /// Lets the server list the other members, all as voters.
    private void listWithoutTheMember() {
        scene.member("m4", "roles", List.of("database"));
        var rest =
                scene.image().members().stream()
                        .map(MemberImage::member)
                        .filter(one -> !one.serverName().equals("m2"))
                        .toList();
        server.forgets("GET /1.0/cluster/members")
                .answers("GET /1.0/cluster", "{\"enabled\":true}")
                .answers("GET /1.0/cluster/members", Json.mapper().writeValueAsString(rest));
    }

    private String run(PlannedChange plan) {
        var progress =
                new PlannedChange.Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        // not checked
                    }

                    @Override
                    public void tell(Object row, PlanSheet.State state) {
                        if (writes().stream().anyMatch(one -> one.startsWith("DELETE " + MEMBER))) {
                            listWithoutTheMember();
                        }
                    }

                    @Override
                    public boolean isStopped() {
                        return cancelsInDrain && ceph.changes.contains("drain m2");
                    }
                };
        var runner = new PlanRunner(client, () -> ConnectionMark.NONE);
        return texts(runner.run(plan, Consent.to(plan), progress).remarks());
    }

    private List<String> writes() {
        return server.requests().stream()
                .filter(one -> !one.startsWith("GET") && !one.contains("pileus-work-"))
                .toList();
    }

    @Test
    void showsTheStepsOfCephBetweenEvacuationAndLeaving() {
        scene.running("m2", "web");

        assertThat(removal().steps())
                .extracting(step -> ENGLISH.text(step.action()))
                .containsExactly(
                        "evacuate",
                        "hand over Ceph monitor",
                        "drain Ceph disks",
                        "remove from Ceph",
                        "delete Ceph’s files",
                        "leave");
        assertThat(removal().sheet(ENGLISH).commands())
                .isEqualTo("incus cluster evacuate m2\npileus-engine cloud remove m2");
        assertThat(removal()).isEqualTo(removal());
    }

    @Test
    void warnsOfAMonitorWithoutSuccessor() {
        ceph.names.remove("m4");
        scene.member("m4", "config", Map.of());
        var members = scene.image().members().stream().map(MemberImage::member).toList();
        server.answers("GET /1.0/cluster/members", Json.mapper().writeValueAsString(members));
        // Consumes the earlier answer, in which m4 takes part in Ceph.
        assertThat(client.members().list()).hasSize(4);

        var plan = removal();

        assertThat(texts(plan.cautions())).contains("only 2 monitors");
        assertThat(plan.rows(ENGLISH))
                .filteredOn(row -> row.why().equals("move: no successor"))
                .extracting(PlanSheet.Row::tone)
                .containsExactly(Tone.CAUTION);
    }

    @Test
    void takesTheMemberOutOfCephBeforeItLeaves() {
        assertThat(run(removal())).startsWith("m2 has left the cluster");

        assertThat(ceph.changes).containsExactly("monitor m4", "drain m2", "purge m2", "remove m2");
        assertThat(writes()).hasSize(2);
        assertThat(writes().getFirst())
                .startsWith("PUT " + MEMBER)
                .doesNotContain("user.pileus.ceph");
        assertThat(writes().getLast()).startsWith("DELETE " + MEMBER);
    }

    @Test
    void purgesNothingIfAnInstanceArrivesDuringTheDrain() {
        server.answers("GET /1.0/instances", LAUNCHED).answers("GET /1.0/instances", "[]");

        assertThat(run(removal())).contains("late would stay on m2", "may be partly out of Ceph");
        assertThat(ceph.changes).endsWith("drain m2");
        assertThat(writes()).isEmpty();

        assertThat(run(removal())).startsWith("m2 has left the cluster");
    }

    @Test
    void keepsTheFilesOfCephIfAnInstanceArrivesDuringThePurge() {
        server.answers("GET /1.0/instances", "[]").answers("GET /1.0/instances", LAUNCHED);

        assertThat(run(removal())).contains("late would stay on m2");
        assertThat(ceph.changes).endsWith("purge m2");
        assertThat(writes()).isEmpty();
    }

    @Test
    void removesALostMemberWithItsInstances() {
        scene.running("m2", "late").silent("m2");
        server.answers("GET /1.0/instances", LAUNCHED);

        run(removal());

        assertThat(writes().getLast()).startsWith("DELETE " + MEMBER);
    }

    @Test
    void takesTheDisksBackInWhenCancelled() {
        ceph.placementGroups = 9;
        cancelsInDrain = true;

        assertThat(run(removal())).contains("in use again", "may be partly out of Ceph");
        assertThat(ceph.changes).endsWith("cancel m2");
        assertThat(writes()).isEmpty();
    }

    @Test
    void refusesWithTheReasonOfCephAlsoIfThatComesAfterThePlan() {
        var earlier = removal();
        ceph.obstacles.add(Notice.error("test.full"));

        assertThat(texts(removal().obstacles()))
                .contains("cannot be taken out of Ceph", "test.full");
        assertThat(run(earlier)).contains("test.full");
        assertThat(ceph.changes).isEmpty();
        assertThat(writes()).isEmpty();
    }

    @Test
    void removesNoMemberWithoutTheWordOfCephNotEvenByForce() {
        scene.silent("m2");
        ceph.answers = false;

        assertThat(texts(removal().obstacles())).contains("Ceph could not be asked");
        assertThat(
                        run(
                                new MemberRequest.Remove("m2")
                                        .draft(
                                                PlanFacts.of(scene.image(), "")
                                                        .with(
                                                                new VolumeListing.All(),
                                                                Optional.of(Map.of())))))
                .contains("Ceph has not been asked");
        assertThat(writes()).isEmpty();
    }

    @Test
    void refusesAnEditThatDropsTheMarker() {
        var changes =
                MemberEdit.changesOf(
                        scene.image(),
                        List.of("m2"),
                        old -> new MemberUpdate(old.roles(), "", "", Map.of(), old.groups()));

        assertThat(run(new MemberRequest.Edit(changes).draft(PlanFacts.of(scene.image(), ""))))
                .startsWith("user.pileus.ceph of m2 cannot be changed here.");
        assertThat(writes()).isEmpty();
    }

    @Test
    void callsNoRebootSafe() {
        var verdict = MemberVerdict.of(scene.image(), "m4");

        assertThat(verdict.answer()).isEqualTo(MemberVerdict.Answer.UNKNOWN);
        assertThat(Verdicts.reasons(verdict).getFirst()).contains("Ceph was not asked");
        assertThat(MemberVerdict.of(scene.running("m4", "web").image(), "m4").answer())
                .isEqualTo(MemberVerdict.Answer.UNKNOWN);
    }

    @Test
    void callsNoFailureHarmless() {
        var impact = FailureImpact.of(scene.image(), List.of("m4"));

        assertThat(FailureTexts.tone(impact)).isEqualTo(Tone.CAUTION);
        assertThat(ENGLISH.text(new Phrase.Joined(" ", FailureTexts.lines(impact))))
                .contains("Ceph was not asked");
    }

    @Test
    void saysBeforeAnEvacuationThatCephWasNotAsked() {
        var plan =
                new MemberRequest.Evacuate("m4", EvacuationMode.AUTOMATIC)
                        .draft(PlanFacts.of(scene.image(), ""));

        assertThat(texts(plan.sheet(ENGLISH).verdicts())).contains("Ceph was not asked");
    }
}
