package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Retention with instances that come and go, and a mount point without its disk.
@RealIncus
class LastCopyIT {
    @TempDir Path home;

    @Test
    void keepsAndRestoresOnlyTheLastCopyOfADeletedInstance(@OwnCluster("m1") IncusCluster cluster)
            throws IOException {
        var backups = new BackupFixture(cluster, home);
        var pool = backups.client("profile device get default root pool").strip();
        backups.client("init busybox web");
        backups.client("init busybox db");
        backups.client("init busybox nightly --ephemeral");
        backups.client("storage volume create " + pool + " data");
        backups.client("storage volume attach " + pool + " data db data /data");
        var first = backups.complete();
        backups.client("delete db nightly");

        assertThat(backups.run("--keep-last=1").toString())
                .contains("status=0", "It will thin 1 backup", "Thinned 1 backup");

        var thinned = new BackupFolder(backups.folder()).read(first.id());
        assertThat(thinned.items()).map(BackupItem::name).containsExactly("db", "data");
        assertThat(Path.of(first.location())).doesNotExist();
        assertThat(backups.pileus("backup", "list", "--from=" + backups.folder()).out())
                .containsPattern(first.id() + " +Thinned");
        assertThat(backups.verify(thinned).toString())
                .contains("status=0", "holds only last copies");
        assertThat(
                        Command.of(
                                        "sh",
                                        "-c",
                                        "cd \"$0\" && sha256sum -c SHA256SUMS",
                                        thinned.location())
                                .output())
                .hasLineCount(4);

        backups.client("storage volume delete " + pool + " data");
        var restored =
                backups.pileus(
                        "backup",
                        "restore",
                        "--from=" + backups.folder(),
                        "--backup=" + first.id(),
                        "--connect=unix:" + cluster.socket("m1"),
                        "--instance=db",
                        "--yes");
        assertThat(restored.status()).as(restored.toString()).isZero();
        assertThat(backups.client("config device get db data source").strip()).isEqualTo("data");

        Files.move(backups.folder(), home.resolve("unmounted"));
        assertThat(backups.run().toString()).contains("status=1", "has lost the backups");
        assertThat(backups.folder()).doesNotExist();
        backups.complete("--start-afresh");
    }
}
