package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.Slow;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Kills the console at every save, before and after the file is written.
@Slow
class RunResumeTest {

    @ParameterizedTest
    @EnumSource(names = {"UPDATE_AND_REBOOT", "COMMAND", "COMMAND_IN_PLACE"})
    void takesEveryStepOnceWhereverItIsKilled(Job job) {
        killEverywhere(
                () -> new FakeCluster(3), cluster -> FakeConsole.request(job, cluster.names));
    }

    @Test
    void upgradesEachHostOnceWhereverItIsKilled() {
        killEverywhere(
                () -> new FakeCluster(3),
                cluster -> RollingRequest.of(Job.UPDATE_AND_REBOOT, cluster.names, Product.INCUS));
    }

    @Test
    void leavesNoFlagInCephWhereverItIsKilled() {
        killEverywhere(
                () -> {
                    var cluster = new FakeCluster(3);
                    cluster.ceph = new FakeCeph("m1", "m2", "m3");
                    return cluster;
                },
                _ -> FakeConsole.request(Job.REBOOT, List.of("m2", "m3")));
    }

    @Test
    void rebootsADomainOnceWhereverItIsKilled() {
        killEverywhere(
                () -> {
                    var cluster = new FakeCluster(5);
                    cluster.extras =
                            scene ->
                                    Stream.of("m3", "m4")
                                            .forEach(name ->
                                                    scene.member(name, "failure_domain", "rack"));
                    return cluster;
                },
                _ ->
                        FakeConsole.request(Job.REBOOT, List.of("m3", "m4"))
                                .with(Pace.BY_FAILURE_DOMAIN)
                                .with(EvacuationMode.STOP));
    }

    private static void killEverywhere(
            Supplier<FakeCluster> clusters, Function<FakeCluster, RollingRequest> request) {
        var undisturbed = clusters.get();
        var reference = new FakeConsole(undisturbed, request.apply(undisturbed));
        reference.finish();
        assertThat(undisturbed.actions).doesNotHaveDuplicates().hasSizeGreaterThan(3);
        for (int save = 2; save <= reference.saves(); save++) {
            for (boolean written : List.of(false, true)) {
                var cluster = clusters.get();

                var run = new FakeConsole(cluster, request.apply(cluster), save, written).finish();

                assertThat(cluster.actions)
                        .as("save %d, written: %s", save, written)
                        .containsExactlyInAnyOrderElementsOf(undisturbed.actions);
                assertThat(run.leftBehind()).isEmpty();
                assertThat(cluster.evacuated).isEmpty();
                assertThat(cluster.marker).isEmpty();
                assertThat(cluster.ceph.changes).isEqualTo(undisturbed.ceph.changes);
            }
        }
    }

    @Test
    void evaluatesTheGatesAgainForARebootThatWasSavedButNotSent() {
        var counting = new FakeCluster(3);
        var request = FakeConsole.request(Job.REBOOT, List.of("m2"));
        var reference = new FakeConsole(counting, request);
        reference.until(_ -> counting.actions.contains("REBOOT m2"));
        var cluster = new FakeCluster(3);
        var console = new FakeConsole(cluster, request, reference.saves() - 1, true);
        console.until(run -> run.members().getFirst().is(Step.REBOOT, StepState.Status.RUNNING));

        cluster.down.add("m3");

        assertThat(console.reason()).contains("only 1 of 3 voters");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void staysPausedWhenItIsOpenedAgain() {
        var cluster = new FakeCluster(3);
        var console =
                new FakeConsole(
                        cluster, FakeConsole.request(Job.REBOOT, cluster.names).asking(true));
        var reason = console.reason();

        console.reopen();
        console.idle();

        assertThat(console.reason()).isEqualTo(reason);
        assertThat(
                        console.paused()
                                .reason()
                                .headline()
                                .in(new Messages(Language.JAPANESE, Clock.systemUTC())))
                .contains("承認");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }
}
