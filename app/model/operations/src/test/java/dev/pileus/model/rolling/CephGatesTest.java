package dev.pileus.model.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.Notice;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunFile;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CephGatesTest {
    private static final Notice DEGRADED = Notice.error("test.degraded");

    private final FakeCluster cluster = new FakeCluster(5);
    private final FakeCeph ceph = new FakeCeph("m1", "m2", "m3", "m4", "m5");

    @BeforeEach
    void setUpCeph() {
        cluster.ceph = ceph;
    }

    private FakeConsole reboot(String... members) {
        return new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of(members)));
    }

    @ParameterizedTest
    @EnumSource(names = {"REBOOT", "COMMAND", "COMMAND_IN_PLACE"})
    void setsNooutForOneMemberAtATime(Job job) {
        ceph.checks.add(new CephStatus.Check("OSD_FLAGS", false, "1 OSDs have NOOUT set"));

        var run = new FakeConsole(cluster, FakeConsole.request(job, List.of("m4", "m5"))).finish();

        assertThat(ceph.changes).containsExactly("noout m4", "clear m4", "noout m5", "clear m5");
        assertThat(run.leftBehind()).isEmpty();
    }

    @Test
    void holdsBeforeTheEvacuationWhileCephNeedsTheMember() {
        ceph.obstacles.add(DEGRADED);
        var console = reboot("m4");

        assertThat(console.reason()).contains("Ceph cannot do without m4 now.", "test.degraded");
        assertThat(console.paused().choices()).containsExactly(Choice.RESUME, Choice.SKIP);
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();

        ceph.obstacles.clear();
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4");
    }

    @Test
    void doesNotSayOfItsEvacuationThatCephWasNotAsked() {
        reboot("m4").finish();

        assertThat(cluster.plans.getFirst().verdicts())
                .isNotEmpty()
                .extracting(Remark::headline)
                .doesNotContain(Phrase.of("plan.result.ceph", "m4"));
    }

    @Test
    void asksAgainBeforeTheReboot() {
        var console = reboot("m4");
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        ceph.answers = false;

        assertThat(console.reason()).contains("Ceph could not be asked.");
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void doesNotRebootWithoutTheFlag() {
        ceph.takesFlags = false;

        assertThat(reboot("m4").reason()).contains("could not be set for m4");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void keepsTheFlagUntilTheDaemonsAreBackAndLetsTheNextMemberWait() {
        var console = reboot("m4", "m5");
        console.until(_ -> !cluster.done(Step.REBOOT).isEmpty());
        ceph.down.add("m4");
        ceph.obstacles.add(DEGRADED);

        assertThat(console.reason()).contains("Not all Ceph daemons on m4 are back.");
        assertThat(ceph.noout).containsExactly("m4");

        ceph.down.clear();
        console.answer(Choice.RESUME);
        assertThat(console.reason()).contains("Ceph cannot do without m5");
        assertThat(ceph.noout).isEmpty();
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
    }

    @Test
    void clearsTheFlagOfAMemberThatIsGivenUpBeforeTheNextOneGoes() {
        cluster.staysAway.add("m4");
        var console = reboot("m4", "m5");

        console.answer(Choice.SKIP);
        console.until(_ -> ceph.noout.isEmpty());

        assertThat(ceph.changes).containsExactly("noout m4", "clear m4");
        assertThat(console.run().noout()).isEmpty();
    }

    @Test
    void clearsTheFlagWhenStopped() {
        var console = reboot("m4");
        console.until(_ -> !ceph.noout.isEmpty());
        console.reopen();

        console.context().end(RunState.Status.STOPPED);

        assertThat(ceph.noout).isEmpty();
        assertThat(FakeConsole.texts(console.run().leftBehind())).doesNotContain("noout");
    }

    @Test
    void listsAFlagThatItCannotClear() {
        var console = reboot("m4");
        console.until(_ -> !ceph.noout.isEmpty());
        ceph.answers = false;

        console.context().end(RunState.Status.STOPPED);
        console.reopen();

        assertThat(FakeConsole.texts(console.run().leftBehind()))
                .contains("ceph osd unset-group noout m4");
    }

    @Test
    void leavesTheAdministratorsFlagAlone() {
        ceph.noout.add("m4");

        reboot("m4").finish();

        assertThat(ceph.noout).containsExactly("m4");
    }

    @Test
    void holdsForAMemberThatCephKnowsByAnotherName() {
        ceph.names.set(3, "old");
        cluster.ceph = new FakeCeph();
        cluster.extras = scene -> scene.member("m4", "config", FakeCeph.MARKER);
        var console = reboot("m4");
        var gates =
                new Gates(
                        cluster.survey()
                                .with(new CephSurvey.Answered(ceph.status(), cluster.instant())),
                        console.run().request(),
                        RunBaseline.NONE);

        console.context().ceph().mayStop(gates, List.of("m4"));

        assertThat(FakeConsole.texts(gates.hold(List.of("m4"), Step.REBOOT, true).remarks()))
                .contains("some named old");
    }

    @Test
    void takesTheMembersOfADomainOneAtATime() {
        cluster.extras =
                scene ->
                        scene.member("m4", "failure_domain", "a")
                                .member("m5", "failure_domain", "a");
        var request =
                FakeConsole.request(Job.REBOOT, List.of("m4", "m5"))
                        .with(Pace.BY_FAILURE_DOMAIN)
                        .with(EvacuationMode.STOP);

        assertThat(new RollingPlanner(request, cluster.survey()).plan().turns())
                .extracting(RollingPlan.Turn::members)
                .containsExactly(List.of("m4"), List.of("m5"));
    }

    @Test
    void opensARunOfTheFirstFormat() throws IOException {
        var run = reboot("m4").run();
        var first =
                RunFile.FORMAT
                        .text(run)
                        .replaceFirst("\"version\" : 2", "\"version\" : 1")
                        .replaceFirst(",\\s*\"noout\" : \\[ ]", "");
        assertThat(first).contains("\"version\" : 1").doesNotContain("noout");

        assertThat(RunFile.FORMAT.parse("run.json", first.getBytes(UTF_8))).isEqualTo(run);
    }
}
