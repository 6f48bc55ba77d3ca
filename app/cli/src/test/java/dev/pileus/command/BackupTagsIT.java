package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups that select instances by tag.
@RealIncus
class BackupTagsIT {
    private static final String LAUNCHER = "pileus.door";

    @TempDir Path home;

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(LAUNCHER);
    }

    @Test
    void takesWhatHasTheTagAtEachRun() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = new BackupFixture(cluster, home);
            var pool = backups.client("profile device get default root pool").strip();
            backups.client("init --empty db -c user.tag.gold=true");
            backups.client("init --empty web -c user.tag.gold=false -c user.tag.golden=true");
            backups.client("storage volume create " + pool + " data");
            backups.client("storage volume create " + pool + " spare");
            backups.client("storage volume attach " + pool + " data db data /data");

            var whole = backups.complete();
            var first = backups.complete("--tag=gold");
            backups.client("profile create precious");
            backups.client("profile set precious user.tag.gold=true");
            backups.client("init --empty late -p default -p precious");
            var second = backups.complete("--tag=gold", "--keep-last=1", "web");
            var third = backups.complete("--tag=gold", "--keep-last=1");

            assertThat(whole.requireManifest().version()).isEqualTo(1);
            assertThat(first.requireManifest().version()).isEqualTo(2);
            assertThat(first.items()).map(BackupItem::name).containsExactly("db", "data");
            assertThat(second.items())
                    .map(BackupItem::name)
                    .containsExactly("db", "late", "web", "data");
            assertThat(third.items()).map(BackupItem::name).containsExactly("db", "late", "data");
            assertThat(backups.pileus("backup", "list", "--from=" + backups.store()).out())
                    .contains(whole.id(), second.id(), third.id(), "tag:gold")
                    .doesNotContain(first.id());

            var nothing = backups.run("--tag=silver");
            assertThat(nothing.status()).isEqualTo(4);
            assertThat(nothing.toString()).contains("was found for: tag:silver");
            assertThat(backups.latest().id()).isEqualTo(third.id());
            assertThat(backups.incomplete(backups.run("--tag=gold", "--tag=silver")))
                    .containsExactly("unmatched tag:silver");
            assertThat(backups.run("--tag=").status()).isEqualTo(2);

            System.setProperty(LAUNCHER, "../../pileus");
            var schedule =
                    backups.pileus(
                            "backup",
                            "schedule",
                            "--connect=unix:" + cluster.socket("m1"),
                            "--to=" + backups.store(),
                            "--tag=gold");
            assertThat(schedule.out()).as(schedule.toString()).contains("tag:gold");
        }
    }
}
