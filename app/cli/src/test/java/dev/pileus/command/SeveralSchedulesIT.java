package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.backup.job.BackupJournal;
import dev.pileus.model.backup.job.ScheduleTurn;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two schedules of one cluster, and a folder that loses its backups.
@RealIncus
class SeveralSchedulesIT {
    @TempDir Path home;
    private BackupFixture backups;
    private final Properties before = (Properties) System.getProperties().clone();

    @BeforeEach
    void connect(@OwnCluster("m1") IncusCluster cluster) throws IOException {
        backups = new BackupFixture(cluster, home);
        System.setProperty("pileus.door", Files.createFile(home.resolve("launcher")).toString());
        backups.client(
                "init busybox web -c security.privileged=false -c security.idmap.isolated=true");
    }

    @AfterEach
    void forgetTheLauncher() {
        System.setProperties(before);
    }

    @Test
    void schedulesTakeTurnsAndNoticeALostFolder() throws Exception {
        var nas = Files.createDirectory(home.resolve("nas"));
        var offsite = Files.createDirectory(home.resolve("offsite"));
        assertThat(schedule("--to=" + nas)).contains("status=0", "\"default\"");
        assertThat(schedule("--to=" + offsite, "--on=sunday"))
                .contains("has 2 schedules")
                .doesNotContain("replaced");
        assertThat(schedule("--to=" + offsite, "--consistency=pause"))
                .contains("replaced the schedule \"2\"", "Sunday");
        assertThat(schedule("--to=" + nas, "--name=weekly", "--keep-last=1"))
                .contains("status=1", "would delete");
        assertThat(schedule("--name=../x")).contains("status=2");
        var journal = journal();
        assertThat(
                        home.resolve(
                                "pileus/backups/%1$s/pileus-backup-%1$s-2.service"
                                        .formatted(journal.id())))
                .content()
                .contains("--name 2");

        waitsForItsTurn(journal, offsite);
        assertThat(job(journal, "default")).contains("status=0");

        var written = Path.of(new BackupFolder(nas).read("latest").location());
        Files.move(written, home.resolve("away"));
        assertThat(job(journal, "default"))
                .contains("status=1", "has lost the backups", "--start-afresh");
        assertThat(connected("check"))
                .contains(
                        "failed (schedule \"default\")",
                        "The backup schedule is off (schedule \"2\")")
                .doesNotContainPattern("(?<!is off) \\(schedule \"2\"\\)");
        assertThat(schedule("--to=" + nas)).contains("status=1", "has lost the backups");
        assertThat(schedule("--name=default", "--start-afresh")).contains("status=0");
        assertThat(job(journal, "default")).contains("status=0");

        assertThat(journal.select(Optional.of("2")).settings().consistency().mode())
                .isEqualTo(Consistency.Mode.PAUSE);
        assertThat(schedule("--remove")).contains("status=1", "--name");
        assertThat(schedule("--remove", "--name=2")).contains(journal.id() + "-2.timer");
        assertThat(job(journal, "2")).contains("status=1", "has no backup job");
    }

    @Test
    void aScheduledTestReportsToHealth() {
        backups.complete();
        var test = "--test=" + backups.folder();
        assertThat(schedule(test, "--", "--dry-run")).contains("status=2", "cannot be used");
        assertThat(schedule(test, "--", "--timeout=0")).contains("status=2");
        assertThat(schedule(test, "--keep-last=1")).contains("status=2");
        assertThat(schedule(test, "--", "--command", "exit 3", "web")).contains("status=0");

        assertThat(job(journal(), "test")).contains("status=1", "started, check failed");
        assertThat(connected("check")).contains("The backup test of");

        assertThat(schedule(test, "--name=test", "--", "--command=true")).contains("replaced");
        assertThat(job(journal(), "test")).contains("status=0");
        assertThat(connected("check")).doesNotContain("The backup test of");
    }

    private BackupJournal journal() {
        return backups.journal();
    }

    private void waitsForItsTurn(BackupJournal journal, Path folder) throws Exception {
        var log = home.resolve("log");
        var turn = ScheduleTurn.await(journal, journal.requireSetup(), Duration.ZERO, () -> {});
        var second =
                SeparateCommand.start(
                        home, log, List.of("backup", "job", journal.id(), "--name=2", "--lang=en"));
        try {
            try (turn) {
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(() ->
                                assertThat(log).content().contains("Waiting for another run"));
                assertThat(new BackupFolder(folder).list()).isEmpty();
            }
            boolean ended = second.waitFor(Duration.ofMinutes(3));
            assertThat(ended && second.exitValue() == 0).as(Files.readString(log)).isTrue();
        } finally {
            second.destroyForcibly().waitFor();
        }
        assertThat(new BackupFolder(folder).read("latest").isComplete()).isTrue();
    }

    private String job(BackupJournal journal, String name) {
        return backups.pileus("backup", "job", journal.id(), "--name=" + name).toString();
    }

    private String schedule(String... options) {
        return connected("backup schedule", options);
    }

    private String connected(String command, String... options) {
        var words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add("--connect=unix:" + backups.cluster().socket("m1"));
        words.addAll(List.of(options));
        return backups.pileus(words.toArray(String[]::new)).toString();
    }
}
