package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `pileus backup test` against real servers, each in a cluster of its own.
class BackupProofIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /// Requires the volume and the lack of a NIC, then writes to the volume.
    private static final String CHECK =
            "test -e %s/acl && test ! -e /sys/class/net/eth7".formatted(DataWorkload.VOLUME_TREE)
                    + " && echo >/mnt/volume/tested && "
                    + DataWorkload.PROGRAM
                    + " check";

    @TempDir Path home;
    private final List<Process> processes = new ArrayList<>();

    @Test
    @RealIncus
    void provesAGoodBackupButNoCorruptDatabaseOnIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            provesOnlyAWholeDatabase(
                    cluster,
                    "config device add db eth7 nic nictype=p2p name=eth7",
                    "config set db raw.lxc=lxc.environment=RAW=1 security.protection.delete=true");
        }
    }

    @Test
    @RealLxd
    void provesAGoodBackupButNoCorruptDatabaseOnLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            provesOnlyAWholeDatabase(cluster);
        }
    }

    @Test
    @RealPileus
    void provesAGoodBackupButNoCorruptDatabaseOnOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            provesOnlyAWholeDatabase(cluster);
        }
    }

    private void provesOnlyAWholeDatabase(RealCluster cluster, String... more) throws IOException {
        var backups = new BackupFixture(cluster, home);
        var db = DataWorkload.of(cluster, "db").create("default").startWriting();
        db.stopWriting();
        Stream.of(more).forEach(backups::client);
        cluster.client("profile", "set", "default", "user.pileus.backup.test=" + CHECK);
        var good = backups.complete();
        var before = inventory(backups);

        assertThat(test(backups, 0))
                .contains("default/db: started, check passed", "Check passed: 1.");
        assertThat(inventory(backups)).isEqualTo(before);
        assertThat(db.exec("ls", "/mnt/volume")).contains("tree").doesNotContain("tested");

        db.corruptDatabase();
        var bad = backups.complete();
        assertThat(test(backups, 1)).contains("default/db is not proven: started, check failed");
        assertThat(inventory(backups)).isEqualTo(before);
        assertThat(verdicts(backups)).containsExactly(Verdict.CHECK_FAILED, Verdict.PASSED);

        deliversFailedDataOnlyIfNamed(backups, good.id(), bad.id());
    }

    private void deliversFailedDataOnlyIfNamed(BackupFixture backups, String good, String bad) {
        var copy = home.resolve("extracted");
        var from = " --from=" + backups.folder();
        var restore =
                "backup restore --instance=db --name=twin --yes --connect=unix:"
                        + backups.cluster().socket("m1")
                        + from;
        var extract = "backup extract --output=" + copy + from;
        var database = extract + " --instance=db " + DataWorkload.DATABASE;
        var before = inventory(backups);

        for (var line :
                List.of(
                        restore,
                        database,
                        extract
                                + " --volume="
                                + DataWorkload.of(backups.cluster(), "db").volume()
                                + " /tree")) {
            var refused = backups.pileus(line.split(" ", -1));
            assertThat(refused.status())
                    .as(refused.toString())
                    .isEqualTo(line.equals(restore) ? 4 : 1);
            assertThat(refused.out() + refused.err())
                    .contains(
                            bad + " failed its test",
                            "a good result is " + good,
                            "--backup " + bad);
        }
        assertThat(copy).doesNotExist();
        assertThat(inventory(backups)).isEqualTo(before);

        assertThat(backups.pileus((restore + " --dry-run --backup=" + bad).split(" ", -1)).status())
                .isZero();
        assertThat(backups.pileus((database + " --backup=" + good).split(" ", -1)).status())
                .isZero();
        assertThat(Command.of("sqlite3", copy.toString(), "PRAGMA integrity_check").output())
                .isEqualToIgnoringNewLines("ok");
    }

    @Test
    @RealIncus
    void testsEveryInstanceAndTakesNoStartForAProof() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = privileged(cluster);
            backups.client("init " + RealCluster.IMAGE + " web");
            backups.client("init " + RealCluster.IMAGE + " db");
            var older = backups.complete();
            backups.complete("web");

            assertThat(test(backups, 0))
                    .contains(
                            "default/db: started",
                            "default/web: started",
                            "From backup " + older.id(),
                            "data is not proven");

            backups.client("config set db user.pileus.backup.consistency=snapshot");
            backups.client("start db");
            backups.complete("db");

            assertThat(test(backups, 1, "db"))
                    .contains("Read while running, so a start does not show");
            assertThat(test(backups, 0, "db", "--command=true")).contains("are proven");
        }
    }

    @Test
    @RealIncus
    void provesNothingThatItHasNotSeenWorking() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = privileged(cluster);
            for (var name : List.of("changed", "halting", "plain", "uncheckable")) {
                backups.client("init " + RealCluster.IMAGE + " " + name);
            }
            var init = Files.writeString(home.resolve("init"), "#!/bin/sh\nexit 1\n");
            backups.client("file push --mode=0755 " + init + " halting/sbin/init");
            backups.client("config set uncheckable user.pileus.backup.test=/no/such/program");
            backups.client("config device add plain host disk path=/mnt/host source=" + home);
            var backup = backups.complete();
            var archive = Path.of(backup.location()).resolve("instances/default/changed.tar.gz");
            var bytes = Files.readAllBytes(archive);
            // Changes the time in the gzip header, which no server would notice.
            bytes[4] ^= 1;
            Files.write(archive, bytes);
            var before = inventory(backups);

            assertThat(test(backups, 1, "--dry-run", "plain", "typo"))
                    .contains("no instance for “typo”", "nothing was tested");
            test(backups, 4, "--pool=typo");
            test(backups, 2, "--command=");
            assertThat(verdicts(backups)).isEmpty();
            assertThat(test(backups, 1))
                    .contains(
                            "default/changed is not proven: could not be restored",
                            "default/halting is not proven: restored, but did not run",
                            "It was tested without its privileges",
                            "default/plain: started; it has no check",
                            "such as host folders: default/plain.",
                            "Privileged in the backup, but tested unprivileged",
                            "default/uncheckable is not proven: started, check unfinished",
                            "Only started: 1. Failed or not tested: 3.");
            assertThat(test(backups, 1, "plain", "typo"))
                    .containsPattern("“typo”.* Only started: 1. Failed or not tested: 0.");
            assertThat(inventory(backups)).isEqualTo(before);
        }
    }

    @Test
    @RealIncus
    void repeatsTheReadinessCommandUnlessACheckIsGiven() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = privileged(cluster);
            backups.client("init " + RealCluster.IMAGE + " web");
            var secondTime = "test -e /asked || { touch /asked; exit 1; }";
            cluster.client("config", "set", "web", "user.pileus.readiness.command=" + secondTime);
            backups.complete();

            assertThat(test(backups, 0))
                    .contains("Checked with the readiness command", "web: started, check passed");
            assertThat(test(backups, 0, "--dry-run", "--command=given"))
                    .contains("given")
                    .doesNotContain("/asked");
        }
    }

    @Test
    @RealIncus
    void removesOnlyItsOwnAfterAKillAndAfterCtrlC() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = privileged(cluster);
            backups.client("init " + RealCluster.IMAGE + " web");
            backups.client("storage volume create default data");
            backups.client("config device add web data disk pool=default source=data path=/data");
            backups.complete();
            backups.client("project create pileus-test-mine");
            backups.client("project create pileus-test-other -c user.pileus.backup.scratch=other");
            var before = inventory(backups);
            try {
                var killed = checking(backups, "first");
                assertThat(test(backups, 1)).contains("Another test of this console is running");
                killed.destroyForcibly().waitFor();
                assertThat(inventory(backups)).isNotEqualTo(before);

                var cancelled = checking(backups, "second");
                cancelled.destroy();

                assertThat(cancelled.waitFor()).isNotZero();
                assertThat(inventory(backups)).as(log()).isEqualTo(before);
                assertThat(log()).contains("pileus-test-other belongs to another console");
                assertThat(verdicts(backups)).isEmpty();
            } finally {
                processes.forEach(Process::destroyForcibly);
            }
        }
    }

    /// Lets the test kit's privileged containers start unprivileged too. Only an isolated ID map
    /// works where Incus and LXD have both added a range to `/etc/subuid`.
    private BackupFixture privileged(RealCluster cluster) {
        cluster.client("profile", "set", "default", "security.idmap.isolated=true");
        return new BackupFixture(cluster, home);
    }

    /// Starts a test in another process, and returns when its endless check is running.
    private Process checking(BackupFixture backups, String mark) throws IOException {
        var command = "--command=touch /data/" + mark + "; sleep 86400";
        var run = SeparateCommand.start(home, home.resolve("log"), arguments(backups, command));
        processes.add(run);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() -> !run.isAlive() || scratchFiles(backups).contains(mark));
        assertThat(run.isAlive()).as(log()).isTrue();
        return run;
    }

    private String scratchFiles(BackupFixture backups) throws IOException {
        var project = log().replaceFirst("(?s).*?(pileus-test-\\p{XDigit}{8}).*", "$1");
        return project.startsWith("pileus-test-")
                ? backups.client("exec web --project " + project + " -- ls /data")
                : "";
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }

    private static List<String> arguments(BackupFixture backups, String... more) {
        var connect = "--connect=unix:" + backups.cluster().socket("m1");
        return Stream.concat(
                        Stream.of("backup", "test", "--from=" + backups.folder(), connect),
                        Stream.of(more))
                .toList();
    }

    private static String test(BackupFixture backups, int status, String... more) {
        var result = backups.pileus(arguments(backups, more).toArray(String[]::new));
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
        return result.out();
    }

    private List<Verdict> verdicts(BackupFixture backups) {
        return ProofResults.of(home.resolve("another console"), new BackupFolder(backups.folder()))
                .read()
                .stream()
                .map(ProofResult::verdict)
                .toList();
    }

    /// Returns the projects, what the pool holds, and the instances with their processes.
    private static List<String> inventory(BackupFixture backups) {
        return Stream.of(
                        "query /1.0/projects",
                        "storage volume list default --all-projects -f csv -c etn",
                        "list --all-projects -f csv -c ensp")
                .flatMap(line -> backups.client(line).lines())
                .map(line -> line.replaceFirst(",$", ""))
                .sorted()
                .toList();
    }
}
