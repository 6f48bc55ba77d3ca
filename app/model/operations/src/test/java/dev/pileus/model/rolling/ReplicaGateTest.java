package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReplicaGateTest {
    private static final String LAST = "No other replica of db is known to be ready";

    private final FakeCluster cluster = new FakeCluster(5);

    @Test
    void asksAnotherReplicaBeforeTheEvacuationAndTheRestore() {
        start(scene -> scene.add(ofM4("db1", "m1")).add(checked(replica("db2").on("m2")))).finish();

        assertThat(cluster.actions)
                .containsSubsequence(
                        "READY db2", "EVACUATE m4", "REBOOT m4", "READY db2", "RESTORE m4");
    }

    @Test
    void waitsAndThenAsksWhileTheOtherReplicaIsNotReady() {
        cluster.unready.add("db2");
        var console =
                start(scene -> scene.add(ofM4("db1", "m1")).add(checked(replica("db2").on("m2"))));

        assertThat(console.reason()).contains(LAST, "m4", "db1");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
        assertThat(cluster.actions).filteredOn("READY db2"::equals).hasSizeGreaterThan(1);
        console.reopen();
        assertThat(console.paused().choices())
                .containsExactly(Choice.RESUME, Choice.APPROVE, Choice.SKIP);

        cluster.unready.clear();
        console.answer(Choice.RESUME);
        console.finish();
    }

    @Test
    void neitherStartingNorAnAnswerForTheEvacuationCoversTheRestore() {
        var console = start(scene -> scene.add(ofM4("db1", "m1")));
        assertThat(FakeConsole.texts(plan(request()).cautions())).contains("db is interrupted");
        assertThat(console.paused().step()).isEqualTo(Step.EVACUATE);
        console.answer(Choice.APPROVE);

        assertThat(console.paused().step()).isEqualTo(Step.RESTORE);
        assertThat(console.reason()).contains(LAST);
        assertThat(cluster.done(Step.RESTORE)).isEmpty();
        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void aReplicaOnADeadMemberIsNotReady() {
        cluster.down.add("m5");
        var stale = start(scene -> scene.add(ofM4("db1", "m1")).add(replica("db2").on("m5")));
        assertThat(stale.reason()).contains(LAST);

        // Servers list the instances of a dead member without their keys.
        var listed = Guest.running("db2").on("m5").status(StatusCode.ERROR);
        cluster.extras = scene -> scene.add(ofM4("db1", "m1")).add(listed);
        stale.answer(Choice.RESUME);
        assertThat(stale.reason()).contains(LAST);
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }

    @Test
    void twoReplicasOfOneMemberLeaveAndReturnWithoutAQuestion() {
        var console = start(scene -> scene.add(ofM4("db1", "m5")).add(ofM4("db2", "m2")));

        console.until(_ -> !cluster.done(Step.RESTORE).isEmpty());

        assertThat(cluster.done(Step.RESTORE)).containsExactly("m4");
    }

    @Test
    void aResumedRunStartsAReplicaThatItsInterruptedMoveHasLeftStopped() {
        Consumer<Scene> others =
                scene ->
                        scene.add(replica("db2").on("m2"))
                                .add(marked(replica("old").on("m1").status(StatusCode.STOPPED)));
        var console = start(others.andThen(scene -> scene.add(replica("db1").on("m4"))));
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.tick();
        cluster.tick();

        // The console has died after the move of db1, before the server's evacuation.
        cluster.evacuated.clear();
        var db1 = marked(replica("db1").on("m1").status(StatusCode.STOPPED));
        cluster.extras = others.andThen(scene -> scene.add(db1));
        console.reopen();

        // The fake does not start it, so the run names it before it goes on.
        assertThat(console.reason()).contains("db1");
        assertThat(cluster.started).extracting(InstanceKey::name).containsOnly("db1");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    private static Guest marked(Guest guest) {
        return guest.with(Instance.EVACUATE_ORIGIN, "m4");
    }

    @Test
    void aTurnDoesNotTakeAllReplicas() {
        var request =
                FakeConsole.request(Job.REBOOT, List.of("m4", "m5"))
                        .with(Pace.BY_FAILURE_DOMAIN)
                        .with(EvacuationMode.STOP);
        Consumer<Scene> rack =
                scene ->
                        scene.member("m4", "failure_domain", "rack")
                                .member("m5", "failure_domain", "rack")
                                .add(replica("db1").on("m4"))
                                .add(replica("db2").on("m5"));
        cluster.extras = rack;
        assertThat(plan(request).turns()).hasSize(2);

        cluster.extras = rack.andThen(scene -> scene.add(checked(replica("db3").on("m1"))));
        cluster.unready.add("db3");
        var console = new FakeConsole(cluster, request);
        assertThat(console.reason()).contains(LAST);
        assertThat(console.run().turn()).containsExactly("m4", "m5");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }

    private static Guest replica(String name) {
        return Guest.running(name).with(ApartRules.KEY, "db");
    }

    private static Guest checked(Guest guest) {
        return guest.with("user.pileus.readiness.command", "check");
    }

    /// Returns a replica that is on `refuge` while m4 is evacuated.
    private Guest ofM4(String name, String refuge) {
        return cluster.evacuated.contains("m4")
                ? replica(name).on(refuge).with(Instance.EVACUATE_ORIGIN, "m4")
                : replica(name).on("m4");
    }

    private static RollingRequest request() {
        return FakeConsole.request(Job.REBOOT, List.of("m4"));
    }

    private RollingPlan plan(RollingRequest request) {
        return new RollingPlanner(request, cluster.survey()).plan();
    }

    private FakeConsole start(Consumer<Scene> replicas) {
        cluster.extras = replicas;
        return new FakeConsole(cluster, request());
    }
}
