package dev.pileus.model.backupjob.internal;

import static dev.pileus.model.retention.internal.ArchiveFixture.ENGLISH;
import static dev.pileus.model.retention.internal.ArchiveFixture.NOW;
import static dev.pileus.model.retention.internal.ArchiveFixture.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.BackupVerifier;
import dev.pileus.model.backup.internal.StoredBackup;
import dev.pileus.model.health.HealthChecks;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.HealthSurvey;
import dev.pileus.model.health.internal.CheckFinding;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.retention.internal.ArchiveFixture;
import dev.pileus.model.retention.internal.RetentionPolicy;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.internal.Observations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The journal, and what Health and plans say of it.
class BackupJournalTest {
    @TempDir Path configuration;
    @TempDir Path folder;
    private BackupJournal journal;

    @BeforeEach
    void setUp() {
        journal = open("old", "m1", "m2", "m3");
        journal.save(
                BackupSetup.of(
                        folder,
                        BackupScope.EVERYTHING,
                        RetentionPolicy.KEEP_ALL,
                        BackupSchedule.NIGHTLY),
                NOW.minus(Duration.ofDays(9)));
    }

    @Test
    void followsAReplacedCertificateButNotAName() throws IOException {
        var backup = write(folder, 1, "web");
        var renewed = open("new", "m1", "m2", "m4");
        var other = open("other", "m3");

        assertThat(renewed.status().setup()).isPresent();
        assertThat(new BackupOwners(renewed).of(backup)).isEqualTo(journal.id());
        assertThat(new BackupOwners(other).of(backup)).isNotEqualTo(other.id());
        assertThat(open("old", "sharesAWildcard").setup()).isEmpty();
        journal = other;
        assertThat(findings()).containsExactly("replaced");
    }

    @Test
    void aScheduledRunLearnsANewCertificateAndRefusesAnotherCluster() throws IOException {
        try (var recorder = journal.begin(folder, BackupScope.EVERYTHING, true, NOW)) {
            assertThatThrownBy(() -> recorder.confirm(open("other", "x")))
                    .hasMessageContaining("replaced");
            recorder.confirm(open("new", "m1", "m2", "m3"));
            recorder.wrote(write(folder, 0, "web"));
        }
        assertThat(new BackupJournals(configuration).seenAs("prod", "new")).isPresent();
    }

    @Test
    void warnsUntilTheScheduleDelivers() throws IOException {
        assertThat(findings()).containsExactly("none", "schedule");
        record(write(folder, 37, "web"), true);
        assertThat(findings()).containsExactly("old", "schedule");
        record(write(folder, 35, "web"), true);
        assertThat(findings()).isEmpty();
        record(
                write(
                        ArchiveFixture.backup(
                                folder, 2, BackupScope.EVERYTHING, false, List.of("web"))),
                true);
        assertThat(findings()).containsExactly("incomplete");
        record(write(folder, -100, "web"), true);
        assertThat(findings()).contains("old");
    }

    @Test
    void anUnreadableClusterStaysUnknownThoughItsBackupIsOverdue() {
        var report =
                HealthChecks.assess(
                        Observations.add(ClusterImage.nothing(), journal.status()),
                        HealthSurvey.NONE,
                        NOW);

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.UNCHECKED);
        assertThat(report.unchecked()).hasSameSizeAs(HealthChecks.ids());
    }

    @Test
    void runsByHandDoNotHideAKilledSchedule() throws IOException {
        try (var _ = journal.begin(folder, BackupScope.EVERYTHING, true, NOW)) {
            assertThat(findings()).containsExactly("none");
        }
        record(
                write(
                        ArchiveFixture.backup(
                                folder,
                                2,
                                new BackupScope(List.of(), List.of("web")),
                                true,
                                List.of("web"))),
                false);
        assertThat(findings()).containsExactly("none", "failed");
        record(write(folder, 1, "web"), false);
        assertThat(findings()).containsExactly("failed");
    }

    @Test
    void aDamagedOrDeletedBackupDoesNotCount() throws IOException {
        record(write(folder, 48, "web"), true);
        var newest = record(write(folder, 3, "web"), true);
        ArchiveFixture.flip(newest);
        assertThat(BackupVerifier.verify(newest, _ -> {})).hasSize(1);
        assertThat(findings()).containsExactly("old");
        assertThat(age("web")).contains("2 days ago");

        ArchiveFixture.flip(newest);
        assertThat(BackupVerifier.verify(newest, _ -> {})).isEmpty();
        assertThat(findings()).isEmpty();

        Files.delete(newest.file(newest.items().getFirst()));
        assertThat(findings()).containsExactly("old");
    }

    @Test
    void tellsTheAgeOfExactlyWhatIsDestroyed() throws IOException {
        record(write(folder, 72, "web:1", "db"), true);
        record(write(folder, 3, "web:1"), true);

        assertThat(age("web:1")).startsWith("Last backup of default/web: 3 h");
        assertThat(age("web:1", "db")).startsWith("Oldest").contains("3 days ago");
        assertThat(age("web:2", "db"))
                .startsWith("No backup known on this computer holds default/web.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"version\":2}", "{\"version\":1}", "", "{"})
    void reportsAndKeepsAFileThatItCannotRead(String text) throws IOException {
        var file = Files.writeString(journal.file().directory().resolve("journal.json"), text);

        try (var recorder = journal.begin(folder, BackupScope.EVERYTHING, false, NOW)) {
            assertThat(recorder.fault()).isPresent();
        }
        assertThat(open("new", "m1", "m2", "m3").status().fault()).isPresent();
        assertThat(age("web"))
                .contains("not known", text.contains("2") ? "newer Pileus" : "damaged");
        assertThat(file).hasContent(text);
    }

    @Test
    void leavesAHangingFolderAlone() {
        var probe = new FolderProbe(Duration.ofMillis(1));
        var mount = new CompletableFuture<Boolean>();
        var asked = new AtomicBoolean();

        assertThatThrownBy(() -> probe.passes("nas", List.of(mount::join)))
                .isInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> probe.passes("nas", List.of(() -> asked.getAndSet(true))))
                .isInstanceOf(TimeoutException.class);
        assertThat(asked).isFalse();
        mount.complete(true);
        await().ignoreExceptions().until(() -> probe.passes("nas", List.of()));
    }

    private BackupJournal open(String certificate, String... members) {
        return new BackupJournals(configuration)
                .of(
                        new ClusterTraits(
                                List.of(certificate),
                                List.of(members),
                                "",
                                "",
                                List.of("prod"),
                                List.of("prod")));
    }

    private StoredBackup record(StoredBackup backup, boolean scheduled) {
        try (var recorder =
                journal.begin(
                        folder,
                        backup.manifest().orElseThrow().scope(),
                        scheduled,
                        backup.startedAt())) {
            recorder.wrote(backup);
        }
        return backup;
    }

    private List<String> findings() {
        return HealthChecks.assess(
                        Observations.add(
                                Scene.of(Software.INCUS_NEWEST, "m1").image(), journal.status()),
                        HealthSurvey.NONE,
                        NOW)
                .findings()
                .stream()
                .filter(one -> one.code().name().equals("BACKUPS"))
                .map(CheckFinding::subject)
                .toList();
    }

    private String age(String... instances) {
        var destroyed =
                Stream.of(instances).map(one -> ArchiveFixture.item(one).identity()).toList();
        return BackupAge.of(destroyed, journal.status(), NOW).stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
