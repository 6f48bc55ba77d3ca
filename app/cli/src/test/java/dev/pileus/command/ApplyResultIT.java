package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `apply` reports a move after which the instance does not keep running, or cannot be read.
@RealIncus
class ApplyResultIT {
    @TempDir private Path directory;

    @Test
    void exitsWithItsOwnStatusIfAResultDiffers(IncusCluster cluster) {
        cluster.tidy();
        try {
            var applied = moveToM2(cluster, () -> cluster.client("stop", "--force", "web"));

            assertThat(applied.status()).as(applied.toString()).isEqualTo(5);
            assertThat(applied.out())
                    .contains("1 result differs from the plan.")
                    .contains("web is stopped, though it should run.");
        } finally {
            cluster.tidy();
        }
    }

    @Test
    void exitsWithAnotherIfTheTargetFallsSilent(@OwnCluster IncusCluster cluster) {
        var applied = moveToM2(cluster, () -> cluster.stopDaemon("m2"));

        assertThat(applied.status()).as(applied.toString()).isEqualTo(6);
        assertThat(applied.out())
                .contains("The change was sent, but its result is not confirmed.")
                .doesNotContain("web is on m2.");
    }

    private InProcessCommand.Result moveToM2(IncusCluster cluster, Runnable beforeReading) {
        cluster.launch("web", "m1");
        var file = directory.resolve("plan.yaml").toString();
        var socket = "--connect=unix:" + cluster.socket("m1");
        var planned =
                InProcessCommand.in(directory)
                        .run("plan", "move", "web", "--to", "m2", socket, "-o", file);
        assertThat(planned.status()).as(planned.toString()).isZero();

        return InProcessCommand.in(directory)
                .runPausingAt("web: ✓ done", beforeReading, "apply", file, "--yes");
    }
}
