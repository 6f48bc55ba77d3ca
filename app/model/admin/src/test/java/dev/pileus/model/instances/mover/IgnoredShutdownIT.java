package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Moves guests that ignore the shutdown signal. Mostly waits, for twice the default limit.
@RealIncus
class IgnoredShutdownIT {
    @Test
    void theFollowUpForcesTheGuestOffAndStartsItOnItsTarget(IncusCluster cluster) {
        try (var trial = new MoveTrial(cluster)) {
            launchIgnoring(cluster, "web", "m2");
            launchIgnoring(cluster, "dragged", "m3");
            var drag = trial.plan(MoveTrial.move("dragged", "m1"));
            var evacuation = trial.plan(MoveTrial.evacuation("m2"));

            var dragging = CompletableFuture.supplyAsync(() -> MoveTrial.run(trial.server(), drag));
            var failures = List.of(MoveTrial.run(trial.server(), evacuation), dragging.join());

            assertThat(trial.instance("web").location()).isEqualTo("m2");
            assertThat(trial.instance("dragged").location()).isEqualTo("m3");
            for (var failed : failures) {
                assertThat(MoveTrial.text(failed))
                        .contains("was not forced", "set its boot.host_shutdown_timeout");
                var retry = failed.followUp().orElseThrow().change().apply(trial.image());
                assertThat(retry.isNoticed()).isTrue();
                var outcome = MoveTrial.run(trial.server(), retry);
                assertThat(outcome.isDone()).as(MoveTrial.text(outcome)).isTrue();
                assertThat(MoveTrial.text(outcome)).contains("stopped by force, as planned");
            }
            assertThat(trial.instance("web").location()).isNotEqualTo("m2");
            assertThat(trial.instance("dragged").location()).isEqualTo("m1");
            for (var name : List.of("web", "dragged")) {
                assertThat(trial.instance(name).isRunning()).isTrue();
                assertThat(trial.instance(name).config())
                        .doesNotContainKey("boot.host_shutdown_timeout");
            }
            trial.succeed(new MemberRequest.Restore("m2", RestoreMode.SKIP, ""));
        } finally {
            cluster.tidy();
        }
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
