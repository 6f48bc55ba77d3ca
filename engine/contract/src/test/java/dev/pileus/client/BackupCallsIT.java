package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.BackupCalls.ExportProgress;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An instance and a volume of another member go to a file and come back under new names.
class BackupCallsIT {
    @TempDir Path folder;

    @Test
    @RealIncus
    void throughIncus(IncusCluster cluster) {
        thereAndBack(cluster);
    }

    @Test
    @RealLxd
    void throughLxd(LxdCluster cluster) {
        thereAndBack(cluster);
    }

    @Test
    @RealPileus
    @RealContainers
    void throughPileus(PileusCluster cluster) {
        thereAndBack(cluster);
    }

    private void thereAndBack(RealCluster cluster) {
        cluster.client("init", RealCluster.IMAGE, "c1", "--target", "m2", "-c", "user.a=kept");
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                "{\"name\": \"s\"}",
                "/1.0/instances/c1/snapshots");
        for (var member : List.of("m1", "m2")) {
            cluster.client(
                    "storage",
                    "volume",
                    "create",
                    "default",
                    "v1",
                    "user.from=" + member,
                    "--target",
                    member);
        }
        var instance = folder.resolve("c1");
        var volume = folder.resolve("v1");
        var downloaded = new AtomicLong();
        var uploaded = new AtomicLong();
        try (var client = Peers.overSocket(cluster, "m1")) {
            var backups = client.backups();
            backups.export(
                    ExportSource.instance("default", "c1"),
                    new ExportOptions(false, "gzip"),
                    instance,
                    new ExportProgress() {
                        @Override
                        public void downloading(long done, long total) {
                            downloaded.set(done);
                        }
                    });
            backups.export(
                    ExportSource.volume("default", "default", "m2", "v1"),
                    ExportOptions.DEFAULT,
                    volume,
                    ExportProgress.NONE);
            assertThat(client.instances().listBackups("default", "c1")).isEmpty();

            succeeds(
                    client,
                    backups.importInstance("default", instance, "c2", "default", uploaded::set));
            succeeds(
                    client,
                    backups.importVolume("default", "default", "m2", volume, "v1控え2", _ -> {}));
        }

        assertThat(folder.toFile().list()).containsOnly("c1", "v1");
        assertThat(instance).hasSize(downloaded.get()).hasSize(uploaded.get());
        assertThat(cluster.client("list", "c2", "-f", "csv", "-c", "nLS,user.a"))
                .isEqualTo("c2,m1,0,kept");
        assertThat(
                        cluster.client(
                                "storage",
                                "volume",
                                "get",
                                "default",
                                "v1控え2",
                                "user.from",
                                "--target",
                                "m2"))
                .isEqualTo("m2");
    }

    private static void succeeds(ServerApi api, Accepted accepted) {
        var operation = ((Accepted.Running) accepted).operation();
        assertThat(api.operations().await(operation, Duration.ofMinutes(5)))
                .isInstanceOf(OperationOutcome.Succeeded.class);
    }
}
