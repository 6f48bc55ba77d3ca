package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Product;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealIncus
class ReadinessIT {
    /// A restart empties `/dev`.
    private static final String CHECK =
            "test -e /dev/ready -o -e /ready || { echo no broker on $(hostname); exit 3; }";

    @TempDir Path directory;

    @Test
    void aRunPausesWhileAMovedServiceIsNotReady(@OwnCluster IncusCluster cluster)
            throws IOException {
        try (var connection = RollingIT.overSocket(cluster, directory);
                var runner = RollingRunner.of(connection, directory, InstantSource.system())) {
            cluster.client("profile", "set", "default", "user.pileus.readiness.command=" + CHECK);
            cluster.launch("queue", "m2", "-c", "user.pileus.readiness.timeout=15");
            cluster.client("exec", "queue", "--", "sh", "-c", ": > /dev/ready");
            var request =
                    RollingRequest.of(Job.COMMAND, List.of("m2"), Product.INCUS)
                            .with(new HostCommands("/state", "", "", "", "", "", "true"))
                            .with(HostAccess.BY_HAND)
                            .with(RollingIT.LIMITS);
            assertThat(FakeConsole.texts(RollingIT.start(runner, request).notes()))
                    .contains("as root: queue.");

            var hold = paused(runner, Step.EVACUATE);
            assertThat(FakeConsole.texts(hold.remarks()))
                    .contains("but is not ready", "status 3", "\n> no broker on queue");
            assertThat(cluster.clusterMember("m2").condition()).isEqualTo(MemberStatus.EVACUATED);

            cluster.client("exec", "queue", "--", "sh", "-c", ": > /ready");
            assertThat(runner.choose(hold, Choice.RESUME)).isTrue();
            assertThat(runner.choose(paused(runner, Step.COMMAND), Choice.CONFIRM)).isTrue();
            RollingIT.finished(runner);
            assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                    .isEqualTo("queue,RUNNING,m2");
        }
    }

    @Test
    void aHangingCommandAndAFrozenInstanceAreNotReady(IncusCluster cluster) {
        try (var server = Peers.overSocket(cluster, "m1")) {
            cluster.launch("slow", "m2");
            var key = new InstanceKey("default", "slow");

            var hanging = check("sleep 3600").await(server, key, () -> false);
            assertThat(FakeConsole.ENGLISH.text(hanging.reason().orElseThrow())).contains("killed");

            cluster.client("pause", "slow");
            assertThat(check("true").await(server, key, () -> false).reason()).isPresent();
        } finally {
            cluster.tidy();
        }
    }

    private static ReadinessCheck check(String command) {
        return new ReadinessCheck(command, Duration.ofSeconds(1), Optional.empty());
    }

    private static Hold paused(RollingRunner runner, Step step) {
        return await().atMost(Duration.ofMinutes(5))
                .until(
                        () -> runner.state().orElseThrow(),
                        run -> run.hold().filter(hold -> hold.step() == step).isPresent())
                .hold()
                .orElseThrow();
    }
}
