package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.internal.readback.Poller;
import dev.pileus.model.internal.readback.ReadBack;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `apply` reports a move after which the instance does not keep running.
@RealIncus
class ApplyResultIT {
    @TempDir private Path directory;

    @Test
    void exitsWithItsOwnStatusIfAResultDiffers(IncusCluster cluster) {
        cluster.tidy();
        try {
            cluster.launch("web", "m1");
            var file = directory.resolve("plan.yaml").toString();
            var socket = "--connect=unix:" + cluster.socket("m1");
            var planned =
                    InProcessCommand.in(directory)
                            .run("plan", "move", "web", "--to", "m2", socket, "-o", file);
            assertThat(planned.out()).contains("Expected afterwards: web runs on m2.");

            var applied =
                    ScopedValue.where(ReadBack.TIMER, new StopsInFirstPause(cluster))
                            .call(() -> InProcessCommand.in(directory).run("apply", file, "--yes"));

            assertThat(applied.status()).as(applied.toString()).isEqualTo(5);
            assertThat(applied.out())
                    .contains("1 result differs from the plan.")
                    .contains("web is stopped, though it should run.");
        } finally {
            cluster.tidy();
        }
    }

    private static final class StopsInFirstPause implements Poller.Timer {
        private final IncusCluster cluster;
        private volatile Duration now = Duration.ZERO;

        StopsInFirstPause(IncusCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public Duration now() {
            return now;
        }

        @Override
        public synchronized boolean pause(Duration length) {
            if (now.isZero()) {
                cluster.client("stop", "--force", "web");
            }
            now = now.plus(length);
            return true;
        }
    }
}
