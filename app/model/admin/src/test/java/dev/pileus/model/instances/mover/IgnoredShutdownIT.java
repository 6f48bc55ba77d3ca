package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.change.Outcome;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Moves guests that ignore the shutdown signal. Mostly waits, for twice the default limit.
@RealIncus
class IgnoredShutdownIT {
    /// Shares one wait among an evacuated, a staying and a dragged guest, and one that the user
    /// treats as the message advises. All go to `m4`, so that their jobs do not conflict.
    @Test
    void anIgnoredShutdownHasAWayForward() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(4));
                var trial = new MoveTrial(cluster);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            launchIgnoring(cluster, "web", "m2");
            launchIgnoring(cluster, "staying", "m3");
            cluster.client("config", "set", "staying", "cluster.evacuate=stop");
            launchIgnoring(cluster, "dragged", "m1");
            launchIgnoring(cluster, "advised", "m1");
            var plans =
                    Stream.of(
                                    MoveTrial.move("advised", "m4"),
                                    MoveTrial.move("dragged", "m4"),
                                    MoveTrial.evacuation("m2"),
                                    MoveTrial.evacuation("m3"))
                            .map(trial::plan)
                            .toList();

            var runs =
                    plans.stream()
                            .map(plan ->
                                    CompletableFuture.supplyAsync(
                                            () -> MoveTrial.run(trial.server(), plan), threads))
                            .toList();
            var failures = runs.stream().map(CompletableFuture::join).toList();

            assertThat(failures)
                    .map(MoveTrial::text)
                    .allMatch(text -> text.contains("was not forced. To go on, stop it by force"))
                    .noneMatch(text -> text.contains("may be stopped"));
            assertRuns(trial, "web", "m2");
            assertRuns(trial, "dragged", "m1");

            cluster.client("stop", "--force", "advised");
            cluster.client("start", "advised");
            cluster.client("config", "set", "advised", "boot.host_shutdown_timeout=0");
            trial.succeed(MoveTrial.move("advised", "m4"));
            assertRuns(trial, "advised", "m4");

            followUp(trial, failures.get(3));
            assertThat(trial.instance("staying").isUp()).isFalse();
            trial.succeed(MoveTrial.restore("m3"));
            assertRuns(trial, "staying", "m3");

            followUp(trial, failures.get(2));
            assertThat(trial.instance("web").location()).isNotEqualTo("m2");
            assertThat(trial.instance("web").isRunning()).isTrue();
            trial.succeed(new MemberRequest.Restore("m2", RestoreMode.SKIP, ""));

            followUp(trial, failures.get(1));
            assertRuns(trial, "dragged", "m4");
            assertThat(trial.instance("dragged").config())
                    .doesNotContainKeys("boot.host_shutdown_timeout", MoveMark.KEY);
        }
    }

    private static void followUp(MoveTrial trial, Outcome failed) {
        var retry = failed.followUp().orElseThrow().change().apply(trial.image());
        assertThat(retry.isNoticed()).isTrue();
        var outcome = MoveTrial.run(trial.server(), retry);
        assertThat(outcome.isDone()).as(MoveTrial.text(outcome)).isTrue();
        assertThat(MoveTrial.text(outcome)).contains("stopped by force, as planned");
    }

    private static void assertRuns(MoveTrial trial, String name, String member) {
        assertThat(trial.instance(name).location()).isEqualTo(member);
        assertThat(trial.instance(name).isRunning()).isTrue();
    }

    private static void launchIgnoring(IncusCluster cluster, String name, String member) {
        var init = "#!/bin/sh\ntrap '' PWR\n: >/booted\nwhile sleep 3600 & wait $!; do :; done";
        var install = "echo \"$0\" >/next; busybox chmod +x /next; busybox mv /next /sbin/init";
        cluster.launch(name, member);
        cluster.client("exec", name, "--", "sh", "-ec", install, init);
        cluster.client("restart", "--force", name);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.client("exec", name, "--", "ls", "/").contains("booted"));
    }
}
