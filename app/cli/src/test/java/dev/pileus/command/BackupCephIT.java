package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups of a shared pool. Uses our engine, which needs no RBD driver in the kernel.
@RealPileus
@RealCeph
class BackupCephIT {
    @Test
    void exportsASharedVolumeOnceWhileAnotherMemberUsesIt(CephCluster ceph, @TempDir Path home) {
        try (var cluster =
                PileusCluster.start(ClusterOptions.size(2).environment(ceph.environment()))) {
            var backups = new BackupFixture(cluster, home);
            backups.client("storage create remote ceph --target m1");
            backups.client("storage create remote ceph --target m2");
            backups.client("storage create remote ceph ceph.osd.pg_num=4 volume.size=64MiB");
            backups.client("storage volume create remote data");
            backups.client("init " + RealCluster.IMAGE + " db --storage remote --target m2");
            backups.client("storage volume attach remote data db data /data");
            backups.client("start db");
            cluster.client(
                    "exec", "db", "--", "sh", "-c", "echo root >/file; echo volume >/data/file");

            backups.complete("--compression=zstd");
            assertThat(backups.complete().items())
                    .map(BackupItem::label)
                    .containsExactly("default/db", "default/remote/data");

            backups.client("delete --force db");
            backups.client("storage volume delete remote data");
            var restore =
                    backups.pileus(
                            "backup",
                            "restore",
                            "--connect=unix:" + cluster.socket("m1"),
                            "--from=" + backups.folder(),
                            "--start",
                            "--yes");
            assertThat(restore.status()).as(restore.toString()).isZero();
            assertThat(backups.client("exec db -- cat /file /data/file").lines())
                    .containsExactly("root", "volume");
        }
    }
}
