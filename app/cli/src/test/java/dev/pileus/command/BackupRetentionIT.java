package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.backup.job.BackupJournal;
import dev.pileus.model.backup.job.BackupSchedule;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Retention, the journal, Health and the age in plans, on one cluster as it degrades.
@RealIncus
class BackupRetentionIT {
    @TempDir Path home;
    private BackupFixture backups;

    @BeforeEach
    void connect(@OwnCluster IncusCluster cluster) {
        backups = new BackupFixture(cluster, home);
    }

    @Test
    void followsACluster() throws Exception {
        var cluster = backups.cluster();
        backups.client("init busybox web --target m3");
        var pool = backups.client("profile device get default root pool").strip();
        backups.client("storage volume create " + pool + " data --target m3");
        var first = backups.complete();
        var journal = backups.journal();
        journal.save(
                BackupSetup.of(
                        backups.folder(),
                        BackupScope.EVERYTHING,
                        RetentionPolicy.KEEP_ALL,
                        BackupSchedule.NIGHTLY),
                first.startedAt());

        prunesAcrossANewCertificate(first);
        runsTheJobOverASavedConnection(journal);
        refusesAnUnmountedFolder();
        cluster.stopDaemon("m1");
        assertThat(backups.run().status()).isEqualTo(1);
        assertThat(journal.status().runs())
                .map(RecordedRun::result)
                .startsWith(
                        RecordedRun.Result.FAILED,
                        RecordedRun.Result.FAILED,
                        RecordedRun.Result.COMPLETE);
        cluster.startDaemon("m1");
        cluster.awaitOnline();

        backups.client("init busybox late --target m3");
        cluster.killDaemon("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
        assertThat(backups.run("--keep-last=1").out()).contains("Deleted no backup");
        assertThat(connected("check")).contains("BACKUPS", "is incomplete");
        var file = home.resolve("plan.json").toString();
        assertThat(connected("plan", "remove", "m3", "-o", file))
                .contains("holds late.", "Last backup of web, " + pool + "/data · m3");
        var later =
                InProcessCommand.in(home.resolve("pileus"))
                        .with(Clock.offset(Clock.systemUTC(), Duration.ofDays(3)))
                        .run("apply", file, "--dry-run");
        assertThat(later.status()).as(later.toString()).isZero();
        assertThat(later.out()).contains("3 days ago");
    }

    private void prunesAcrossANewCertificate(StoredBackup first) throws Exception {
        var files = IdentityFiles.in(home.resolve("renewed"));
        files.save(
                new ServerCertificates(Clock.systemUTC(), new SecureRandom())
                        .create(List.of("m1"), Set.of("127.0.0.1")));
        backups.client("cluster update-certificate " + files.certificate() + " " + files.key());
        // A round of heartbeats that has the old certificate fails, and a member may turn Offline.
        backups.cluster().awaitHeartbeats();
        assertThat(backups.run("--keep-last=1", "--dry-run").out())
                .containsPattern(first.id() + " +Delete");
        backups.complete();

        var from = "--from=" + backups.folder();
        assertThat(backups.pileus("backup", "prune", from).status()).isEqualTo(2);
        assertThat(backups.pileus("backup", "prune", from, "--keep-last=-1").status()).isEqualTo(2);
        assertThat(
                        backups.pileus("backup", "prune", from, "--keep-last=1", "--cluster=other")
                                .status())
                .isEqualTo(2);
        assertThat(backups.pileus("backup", "prune", from, "--keep-last=1", "--dry-run").out())
                .containsPattern(first.id() + " +Delete");
        var shown =
                "cluster-" + first.manifest().orElseThrow().cluster().certificate().substring(0, 4);
        assertThat(
                        backups.pileus(
                                        "backup",
                                        "prune",
                                        from,
                                        "--keep-last=1",
                                        "--dry-run",
                                        "--cluster=" + shown)
                                .out())
                .containsPattern(first.id() + " +Delete");
        try (var _ = first.hold()) {
            var log = home.resolve("log");
            assertThat(
                            SeparateCommand.start(
                                            home,
                                            log,
                                            List.of(
                                                    "backup",
                                                    "prune",
                                                    from,
                                                    "--keep-last=1",
                                                    "--lang=en"))
                                    .waitFor())
                    .isEqualTo(1);
            assertThat(log).content().contains("is reading the folder");
        }
        backups.assertWhole(first);
        assertThat(backups.run("--keep-last=1").out()).contains("Deleted 2 backups, and kept 1.");
    }

    private void runsTheJobOverASavedConnection(BackupJournal journal) throws IOException {
        var cluster = backups.cluster();
        var before = (Properties) System.getProperties().clone();
        System.setProperty("pileus.door", Files.createFile(home.resolve("launcher")).toString());
        try {
            assertThat(connected("backup", "schedule", "--to=" + home.resolve("absent")))
                    .contains("Create or mount it");
            assertThat(connected("backup", "schedule", "--to=" + home, "--at=24:00"))
                    .contains("status=2");
            assertThat(connected("backup", "schedule", "--to=" + home, "--project=typo"))
                    .contains("status=1", "typo");
            assertThat(
                            backups.pileus(
                                            "backup",
                                            "schedule",
                                            "--to=" + backups.folder(),
                                            "--keep-last=1",
                                            "--connect=https://"
                                                    + cluster.member("m2").hostAndPort(),
                                            "--token=" + cluster.issueTrustToken("job"))
                                    .toString())
                    .contains("every day at 02:00");
        } finally {
            System.setProperties(before);
        }
        assertThat(backups.pileus("backup", "job", journal.id()).toString())
                .contains("status=0", "Deleted 1 backup, and kept 1.");
    }

    private void refusesAnUnmountedFolder() throws IOException {
        var away = Files.move(backups.folder(), home.resolve("away"));
        Files.createDirectory(backups.folder());
        assertThat(backups.run().err()).contains("Mount its disk");
        assertThat(connected("check")).contains("There is no complete backup", "Mount its disk");
        Files.delete(backups.folder());
        Files.move(away, backups.folder());
    }

    private String connected(String... words) {
        return backups.pileus(
                        Stream.concat(
                                        Stream.of(words),
                                        Stream.of(
                                                "--connect=unix:" + backups.cluster().socket("m1")))
                                .toArray(String[]::new))
                .toString();
    }
}
