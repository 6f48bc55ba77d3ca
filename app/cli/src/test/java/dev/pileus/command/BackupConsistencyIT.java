package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture.Method;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups of a container that keeps writing, imported with the stock client.
/// `PILEUS_BACKUP_ROUNDS` sets how many default backups are taken on each server.
class BackupConsistencyIT {
    private static final int ROUNDS =
            Integer.parseInt(System.getenv().getOrDefault("PILEUS_BACKUP_ROUNDS", "1"));

    private static final ClusterOptions ALONE = ClusterOptions.size(1);

    @TempDir Path home;

    @Test
    @RealIncus
    void onDirTheDefaultPauses() {
        try (var cluster = IncusCluster.start(ALONE)) {
            var backups = new BackupFixture(cluster, home);
            var db = pausesGiveOneMoment(backups, "default");
            db.stopWriting();

            var result =
                    backups.run(
                            "--consistency=snapshot",
                            "--before=touch /before",
                            "--after=mv /before /after");
            assertThat(result.status()).as(result.toString()).isZero();
            assertThat(result.out()).contains("instance (read while running)", "consistency auto");
            assertThat(methods(backups.latest())).containsExactly(Method.RUNNING, Method.RUNNING);
            assertThat(entries(backups.latest()))
                    .contains("rootfs/before\n")
                    .doesNotContain("rootfs/after\n");
            assertThat(db.shell("ls")).contains("after").doesNotContain("before");
            assertThat(
                            backups.pileus("backup", "list", "--from=" + backups.folder(), "latest")
                                    .out())
                    .contains("read while running", "consistency auto");

            backups.client("profile set default user.pileus.backup.consistency=halt");
            var refused = backups.run();
            assertThat(refused.out()).contains("\"halt\" is not one of");
            assertThat(backups.incomplete(refused)).contains("failed default/db");

            backups.client("profile set default user.pileus.backup.consistency=stop");
            db.startWriting();
            var stopped = backups.complete();
            assertThat(methods(stopped)).containsExactly(Method.STOPPED, Method.STOPPED);
            assertRestores(backups, stopped, "default", db.tree());
        }
    }

    @Test
    @RealIncus
    @RealBtrfs
    void onBtrfsTheDefaultPausesUnlessOneSnapshotIsEnough() {
        try (var cluster = IncusCluster.start(ALONE)) {
            var backups = new BackupFixture(cluster, home);
            backups.client("storage create cow btrfs size=2GiB --target m1");
            backups.client("storage create cow btrfs");
            var db = pausesGiveOneMoment(backups, "cow");

            assertThat(methods(backups.complete("--consistency=snapshot")))
                    .containsExactly(Method.SEPARATE, Method.SEPARATE);

            db.stopWriting();
            backups.client("config device remove db data");
            var alone = backups.complete("--compression=zstd");
            assertThat(methods(alone)).containsExactly(Method.SNAPSHOT, Method.STOPPED);
            assertThat(alone.items().getFirst().file()).endsWith(".tar.zst");

            backups.client("storage volume create cow own");
            backups.client(
                    "config device add db own disk pool=cow source=own path=/own dependent=true");
            var dependent =
                    backups.complete(
                            "--before=echo then >/own/file", "--after=echo later >/own/file", "db");
            backups.client("delete --force db");
            backups.client("import " + dependent.file(dependent.items().getFirst()).name());
            assertThat(db.start().exec("cat", "/own/file").strip()).isEqualTo("then");
            assertThat(backups.client("storage volume list cow -f csv")).doesNotContain("pileus-");
        }
    }

    @Test
    @RealIncus
    @RealRestic
    void aPauseGivesOneMomentInRestic() throws IOException {
        var repository = new ResticRepository(home);
        try (var cluster = IncusCluster.start(ALONE)) {
            pausesGiveOneMoment(new BackupFixture(cluster, home).into(repository), "default");
        }
    }

    @Test
    @RealLxd
    void aPauseGivesOneMomentOnLxd() {
        try (var cluster = LxdCluster.start(ALONE)) {
            pausesGiveOneMoment(new BackupFixture(cluster, home), "default");
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void aPauseGivesOneMomentOnOurEngine() {
        try (var cluster = PileusCluster.start(ALONE)) {
            pausesGiveOneMoment(new BackupFixture(cluster, home), "default");
        }
    }

    private static DataWorkload pausesGiveOneMoment(BackupFixture backups, String pool) {
        var db =
                DataWorkload.of(backups.cluster(), "db")
                        .create(pool)
                        .withJournalOnVolume()
                        .startWriting();
        var tree = db.tree();
        assertThat(backups.run("--dry-run").out())
                .contains("Will be paused: default/db.", " 120 s");
        var pauses = new ArrayList<Long>();
        for (int round = 0; round < ROUNDS; round++) {
            var backup = backups.complete();

            db.awaitWrite();
            assertThat(methods(backup)).containsExactly(Method.PAUSED, Method.PAUSED);
            assertThat(backup.items())
                    .allMatch(one ->
                            backup.store().deduplicates()
                                    ? one.unpackedBytes() == one.bytes()
                                    : one.unpackedBytes() > one.bytes());
            assertRestores(backups, backup, pool, tree);
            pauses.add(backup.items().getFirst().capture().pauseMillis());
        }
        System.out.printf(
                "Pauses on %s, pool %s, in ms: %s%n",
                backups.cluster().getClass().getSimpleName(), pool, pauses);
        return db;
    }

    /// Imports a backup into a project of its own, and removes that again.
    private static void assertRestores(
            BackupFixture backups, StoredBackup backup, String pool, List<String> tree) {
        assertOnlyTheUsersSnapshots(backups, pool, "default");
        backups.client("project create copy -c features.profiles=false -c features.images=false");
        backups.client(
                "storage volume import %s %s --project copy"
                        .formatted(pool, archive(backups, backup, backup.items().getLast())));
        backups.client(
                "import "
                        + archive(backups, backup, backup.items().getFirst())
                        + " --project copy");
        assertOnlyTheUsersSnapshots(backups, pool, "copy");

        var copy = DataWorkload.of(backups.cluster(), "db").inProject("copy").start();
        assertThat(copy.integrity()).isEqualTo("ok");
        assertThat(copy.moment()).matches(DataWorkload.Moment::isOne);
        assertThat(exported(backups.cluster(), copy.tree()))
                .isEqualTo(exported(backups.cluster(), tree));

        backups.client("delete --force db --project copy");
        backups.client("storage volume delete %s db-data --project copy".formatted(pool));
        backups.client("project delete copy");
    }

    /// Copies an archive out of its store, for the stock client.
    private static Path archive(BackupFixture backups, StoredBackup backup, BackupItem item) {
        try (var input = backup.file(item).open()) {
            var file = Files.createTempDirectory(backups.home(), "import").resolve("archive");
            Files.copy(input, file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// No export and import of LXD 5.0 keeps the ACLs of the root disk.
    private static List<String> exported(RealCluster cluster, List<String> tree) {
        return tree.stream()
                .filter(line ->
                        !(cluster instanceof LxdCluster
                                && line.matches("root .*system.posix_acl.*")))
                .toList();
    }

    private static void assertOnlyTheUsersSnapshots(
            BackupFixture backups, String pool, String project) {
        var volume = "storage-pools/" + pool + "/volumes/custom/db-data/snapshots?";
        for (var path : List.of("instances/db?recursion=1&", volume)) {
            assertThat(backups.client("query /1.0/" + path + "project=" + project))
                    .contains("snap0")
                    .doesNotContain("pileus-backup-", "user.pileus.pause");
        }
    }

    private static List<Method> methods(StoredBackup backup) {
        return backup.items().stream().map(BackupItem::capture).map(one -> one.method()).toList();
    }

    private static String entries(StoredBackup backup) {
        return Command.of("tar", "-tf", backup.file(backup.items().getFirst()).name()).output();
    }
}
