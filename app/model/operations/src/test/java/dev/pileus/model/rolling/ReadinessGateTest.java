package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Guest;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessGateTest {
    private static final String COMMAND = "user.pileus.readiness.command";
    private static final Guest QUEUE = Guest.running("queue").with(COMMAND, "check");

    private final FakeCluster cluster = new FakeCluster(5);

    @Test
    void asksBeforeTheTurnAndAfterEachRestart() {
        start(Job.REBOOT).finish();

        assertThat(turns())
                .containsExactly(
                        "READY queue",
                        "EVACUATE m4",
                        "READY queue",
                        "REBOOT m4",
                        "RESTORE m4",
                        "READY queue",
                        "READY queue",
                        "EVACUATE m5",
                        "REBOOT m5",
                        "RESTORE m5");
    }

    @Test
    void pausesBeforeTheRebootAlsoAfterTheConsoleWasClosed() {
        var console = start(Job.REBOOT);
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.unready.add("queue");
        console.until(run -> run.waiting().toString().contains("rollingrun.ready.waiting"));
        console.reopen();

        assertThat(console.reason()).contains("queue is on m1, but is not ready", "refused");
        console.reopen();
        console.answer(Choice.RESUME);
        assertThat(console.reason()).contains("queue is on m1, but is not ready");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();

        cluster.unready.clear();
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4", "m5");
    }

    @Test
    void acceptingAfterTheEvacuationDoesNotCoverTheRestore() {
        var console = start(Job.REBOOT);
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.unready.add("queue");
        console.answer(Choice.APPROVE);

        assertThat(console.reason()).contains("queue is on m4, but is not ready");
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void asksOnceAboutAnInstanceThatWasNotReadyBefore() {
        cluster.unready.add("queue");
        var console = start(Job.REBOOT);

        assertThat(console.reason()).contains("before the maintenance of m4");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
        console.answer(Choice.APPROVE);
        console.finish();
        assertThat(turns()).containsOnlyOnce("READY queue");
    }

    @Test
    void waitsAfterACommandWithoutEvacuation() {
        var console = start(Job.COMMAND_IN_PLACE);
        console.until(_ -> !cluster.done(Step.COMMAND).isEmpty());
        cluster.unready.add("queue");

        assertThat(console.paused().step()).isEqualTo(Step.SETTLE);
        assertThat(cluster.done(Step.COMMAND)).containsExactly("m4");
    }

    @Test
    void doesNotAskAnInstanceThatStaysStoppedUntilTheRestore() {
        var console = start(Job.REBOOT);
        cluster.extras =
                scene ->
                        scene.add(
                                QUEUE.on("m4")
                                        .status(cluster.evacuated.contains("m4") ? 102 : 103)
                                        .with("cluster.evacuate", "stop"));
        console.answer(Choice.APPROVE);
        console.finish();

        assertThat(turns())
                .containsSequence("EVACUATE m4", "REBOOT m4", "RESTORE m4", "READY queue");
    }

    @Test
    void thePlanNamesTheInstancesAndRefusesABadKey() {
        cluster.extras =
                scene ->
                        scene.add(QUEUE.on("m4"))
                                .add(Guest.stopped("idle").with(COMMAND, "check").on("m4"))
                                .add(Guest.running("other").with(COMMAND, "check").on("m1"));
        assertThat(FakeConsole.texts(plan().notes())).contains("as root: queue.");

        cluster.extras =
                scene -> scene.add(QUEUE.on("m4").with("user.pileus.readiness.timeout", "2m"));
        assertThat(FakeConsole.texts(plan().obstacles())).contains("queue", "“2m”");
    }

    private RollingPlan plan() {
        return new RollingPlanner(request(Job.REBOOT), cluster.survey()).plan();
    }

    private FakeConsole start(Job job) {
        cluster.extras =
                scene -> scene.add(QUEUE.on(cluster.evacuated.contains("m4") ? "m1" : "m4"));
        return new FakeConsole(cluster, request(job));
    }

    private static RollingRequest request(Job job) {
        return FakeConsole.request(job, List.of("m4", "m5"));
    }

    private List<String> turns() {
        return cluster.actions.stream().filter(one -> !one.startsWith("BACKUP")).toList();
    }
}
