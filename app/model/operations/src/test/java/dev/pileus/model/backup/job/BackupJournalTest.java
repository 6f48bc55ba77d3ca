package dev.pileus.model.backup.job;

import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static dev.pileus.model.backup.retention.ArchiveFixture.NOW;
import static dev.pileus.model.backup.retention.ArchiveFixture.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.retention.ArchiveFixture;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final SavedConnection PROD =
            new SavedConnection(
                    "prod",
                    List.of(Endpoint.parse("https://m1:8443")),
                    Optional.empty(),
                    new IdentityChoice.Own(),
                    "");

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
    void aRunByTagRaisesTheVersionAndMakesUpOnlyForItsTags() throws IOException {
        var tagged = new BackupScope(List.of(), List.of(), List.of("db"));

        record(
                ArchiveFixture.write(
                        ArchiveFixture.backup(folder, 1, tagged, true, List.of("web"))),
                false);

        assertThat(journal.file().directory().resolve("journal.json"))
                .content()
                .contains("\"version\" : 4");
        assertThat(findings()).contains("none");
        var run = journal.status().runs().getFirst();
        assertThat(run.covers(tagged)).isTrue();
        assertThat(run.covers(BackupScope.EVERYTHING)).isFalse();
        assertThat(run.covers(new BackupScope(List.of(), List.of("db")))).isFalse();
        assertThat(run.covers(new BackupScope(List.of(), List.of(), List.of("db", "web"))))
                .isFalse();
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
        try (var recorder = journal.begin(journal.requireSetup(), NOW)) {
            assertThatThrownBy(() -> recorder.confirm(open("other", "x")))
                    .hasMessageContaining("replaced");
            recorder.confirm(open("new", "m1", "m2", "m3"));
            recorder.wrote(write(folder, 0, "web"));
        }
        var cluster = new ClusterRegistry(configuration).read().of(PROD, Route.ENVIRONMENT);
        assertThat(
                        new BackupJournals(configuration)
                                .find(cluster, "prod")
                                .orElseThrow()
                                .cluster()
                                .certificates())
                .contains("new");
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
        record(write(folder, 1, "web"), true);
        assertThat(findings()).as("after the clock was corrected").isEmpty();
        assertThat(age("web")).contains("60 min ago");
    }

    @Test
    void warnsAtOnceOfAScheduleThatIsOffUnlessItsRunsStart() throws IOException {
        var setup = journal.requireSetup();
        journal.remove(setup.name());
        journal.save(setup, NOW.minus(Duration.ofHours(3)));
        record(write(folder, 2, "web"), false);

        assertThat(findingsWith(Map.of())).isEmpty();
        assertThat(findingsWith(Map.of("default", true))).isEmpty();
        assertThat(findingsWith(Map.of("default", false)))
                .containsExactly("WARNING The backup schedule is off");
        record(write(folder, 1, "web"), true);
        assertThat(findingsWith(Map.of("default", false)))
                .containsExactly("NOTE The backup schedule is off");
    }

    private List<String> findingsWith(Map<String, Boolean> enabled) {
        var image = Scene.of(Software.INCUS_NEWEST, "m1").image().withObservation(journal.status());
        return HealthChecks.evaluate(
                        image.withObservation(new ScheduleStates(enabled)), HealthSurvey.NONE, NOW)
                .findings()
                .stream()
                .filter(finding -> finding.code().name().equals("BACKUPS"))
                .map(finding -> finding.severity() + " " + ENGLISH.text(finding.headline()))
                .toList();
    }

    @Test
    void notesWhatWasLastReadWhileRunning() throws IOException {
        var backup = write(folder, 2, "web", "db");
        var plain = backup.manifest().orElseThrow();
        var live =
                List.of(
                        plain.items().getFirst(),
                        plain.items().getLast().read(Capture.of(Capture.Method.RUNNING), 0));
        BackupFolder.describe(
                Path.of(backup.location()),
                new BackupManifest(
                        1,
                        plain.startedAt(),
                        plain.finishedAt(),
                        plain.cluster(),
                        plain.scope(),
                        live,
                        List.of()),
                backup.definitions());

        record(BackupFolder.readOne(Path.of(backup.location())), true);
        assertThat(findings()).containsExactly("running");
        assertThat(journal.status().inventory().readWhileRunning())
                .map(DataIdentity::name)
                .containsExactly("default/db");

        record(write(folder, 1, "web", "db"), true);
        assertThat(findings()).isEmpty();
    }

    @Test
    void judgesEachScheduleByItsOwnRuns(@TempDir Path offsite) throws IOException {
        var second = journal.withName(nightly(offsite));
        var test = BackupSetup.ofTest(folder.toString(), List.of("db"), BackupSchedule.NIGHTLY);
        journal.save(second, NOW);
        journal.save(test, NOW);
        try (var recorder = journal.begin(test, NOW)) {
            recorder.failed(Phrase.verbatim("corrupt"));
        }
        record(write(folder, 1, "web"), true);
        assertThat(findings()).containsExactlyInAnyOrder("2/none", "test/failed");

        try (var backup = journal.begin(second, NOW);
                var proof = journal.begin(test, NOW)) {
            backup.wrote(write(offsite, 0, "web"));
            proof.passed();
        }
        assertThat(findings()).isEmpty();
    }

    @Test
    void aSecondScheduleNeitherReplacesTheFirstNorDeletesItsBackups() {
        var narrow =
                BackupSetup.of(
                        folder,
                        new BackupScope(List.of("shop"), List.of()),
                        new RetentionPolicy(1, 0, 0, 0),
                        BackupSchedule.NIGHTLY);

        assertThat(journal.withName(nightly(folder)).name()).isEqualTo("default");
        assertThat(journal.withName(narrow).name()).isEqualTo("2");
        assertThatThrownBy(() -> journal.save(narrow.named("2"), NOW))
                .hasMessageContaining("folder.shared");
    }

    @Test
    void writesVersionOneUntilThatWouldLoseASetting() throws IOException {
        var file = journal.file().directory().resolve("journal.json");
        var pause = new Consistency(Consistency.Mode.PAUSE, 5, "sync", "true");
        assertThat(Json.mapper().readTree(file).path("version").asInt()).isEqualTo(1);

        journal.save(
                BackupSetup.of(
                        new BackupSettings(folder, BackupScope.EVERYTHING, "", pause),
                        RetentionPolicy.KEEP_ALL,
                        BackupSchedule.NIGHTLY),
                NOW);

        assertThat(Json.mapper().readTree(file).path("version").asInt()).isEqualTo(2);
        assertThat(journal.requireSetup().settings().consistency()).isEqualTo(pause);
        journal.remove("default");
        assertThat(journal.schedules()).isEmpty();
    }

    @Test
    void onlyASnapshotModeOfVersionFiveWasChosen() throws IOException {
        var file = journal.file().directory().resolve("journal.json");
        assertThat(file).content().doesNotContain("consistency");
        var snapshot = new Consistency(Consistency.Mode.SNAPSHOT, 60, "sync", "");
        journal.save(
                BackupSetup.of(
                        new BackupSettings(folder, BackupScope.EVERYTHING, "", snapshot),
                        RetentionPolicy.KEEP_ALL,
                        BackupSchedule.NIGHTLY),
                NOW);
        assertThat(journal.requireSetup().consistency()).isEqualTo(snapshot);

        Files.writeString(
                file, Files.readString(file).replace("\"version\" : 5", "\"version\" : 2"));

        assertThat(journal.requireSetup().consistency())
                .isEqualTo(new Consistency(Consistency.Mode.AUTO, 60, "sync", ""));
    }

    @Test
    void onlyAScheduleIntoARepositoryRaisesTheVersion() {
        var file = journal.file().directory().resolve("journal.json");
        var settings =
                new BackupSettings(
                        "restic:sftp:nas:/r", BackupScope.EVERYTHING, "", Consistency.DEFAULT);

        journal.begin(journal.journals().store(settings.folder()), settings.scope(), NOW).close();
        assertThat(file).content().contains("\"version\" : 1");
        journal.save(
                BackupSetup.of(settings, RetentionPolicy.KEEP_ALL, BackupSchedule.NIGHTLY), NOW);
        assertThat(file).content().contains("\"version\" : 3");
        assertThat(journal.requireSetup().settings()).isEqualTo(settings);
    }

    @Test
    void doesNotVouchForABackupInARepository() {
        var web = ArchiveFixture.item("web").identity();
        var run =
                new RecordedRun(
                        1,
                        NOW,
                        "restic:sftp:nas:/r",
                        BackupScope.EVERYTHING,
                        false,
                        "",
                        RecordedRun.Result.COMPLETE,
                        "id",
                        Map.of(),
                        0);
        var held = new BackupCoverage(Optional.of(run), Map.of(web, NOW), List.of(), List.of());
        var status =
                new BackupStatus(
                        Optional.empty(),
                        NOW,
                        List.of(run),
                        held,
                        false,
                        Optional.empty(),
                        List.of());

        var remark = BackupAge.of(List.of(web), status, NOW).getFirst();

        assertThat(remark.tone()).isEqualTo(Tone.CAUTION);
        assertThat(ENGLISH.text(remark.sentences())).contains("has not been checked");
    }

    @Test
    void opensAJournalOfTheRelease() throws IOException {
        Files.writeString(
                journal.file().directory().resolve("journal.json"),
                """
                {"version": 1,
                 "cluster": {"certificates": ["old"], "members": ["m1", "m2", "m3"], "host": "",
                   "certified_name": "", "connections": ["prod"], "source_names": ["prod"]},
                 "setup": {"folder": "/mnt/nas", "scope": {"projects": [], "names": []},
                   "compression": "zstd", "schedule": {"time": "03:05:00", "day": null},
                   "retention": {"last": 0, "daily": 7, "weekly": 0, "monthly": 0}},
                 "access": {"target": "prod", "route": null, "passphrase_file": null},
                 "set_up_at": "2027-01-01T00:00:00Z",
                 "runs": [{"number": 1, "started_at": "2027-01-05T03:05:00Z", "folder": "/mnt/nas",
                   "scope": {"projects": [], "names": []}, "scheduled": true, "result": "FAILED",
                   "backup": "", "problem": {}}]}
                """);

        var saved = journal.schedule("default").orElseThrow();
        assertThat(ENGLISH.text(saved.setup().words()))
                .contains("/mnt/nas every day at 03:05", "daily 7", "auto");
        assertThat(saved.access().map(JobAccess::target)).contains("prod");
        assertThat(journal.status().failure()).isPresent();
    }

    @Test
    void refusesAFolderThatHasLostItsBackupsUntilToldToStartAfresh(@TempDir Path away)
            throws IOException {
        var older = Path.of(record(write(folder, 3, "web"), false).location());
        var newer = Path.of(record(write(folder, 2, "web"), true).location());
        Files.move(newer, away.resolve("newer"));
        assertThat(journal.hasLostBackups(new BackupFolder(folder))).as("one is deleted").isFalse();
        Files.move(older, away.resolve("older"));
        write(folder, 9, "web");
        assertThatThrownBy(() -> journal.save(nightly(folder), NOW))
                .hasMessageContaining("folder.lost");
        var foreign = Path.of(write(folder, 1, "web").location());
        assertThat(journal.hasLostBackups(new BackupFolder(folder)))
                .as("another computer has pruned")
                .isFalse();
        Files.move(foreign, away.resolve("foreign"));

        journal.startAfresh(new BackupFolder(folder));

        assertThat(journal.hasLostBackups(new BackupFolder(folder))).isFalse();
    }

    @Test
    void schedulesOfOneClusterOrFolderTakeTurns(@TempDir Path offsite) {
        var other = open("other", "x");
        var setup = journal.requireSetup();
        try (var _ = turn(journal, setup)) {
            assertThatThrownBy(() -> turn(journal, nightly(offsite)))
                    .hasMessageContaining("turn.missed");
            assertThatThrownBy(() -> turn(other, setup)).hasMessageContaining("turn.missed");
            turn(other, nightly(offsite)).close();
        }
        var byHand = new BackupFolder(folder).lock();
        assertThatThrownBy(() -> turn(journal, setup)).hasMessageContaining("turn.missed");

        ScheduleTurn.await(journal, setup, Duration.ofMinutes(1), byHand::close).close();
    }

    private static ScheduleTurn turn(BackupJournal journal, BackupSetup setup) {
        return ScheduleTurn.await(journal, setup, Duration.ZERO, () -> {});
    }

    private static BackupSetup nightly(Path folder) {
        return BackupSetup.of(
                folder, BackupScope.EVERYTHING, RetentionPolicy.KEEP_ALL, BackupSchedule.NIGHTLY);
    }

    @Test
    void anUnreadableClusterStaysUnknownThoughItsBackupIsOverdue() {
        var report =
                HealthChecks.evaluate(
                        ClusterImage.nothing().withObservation(journal.status()),
                        HealthSurvey.NONE,
                        NOW);

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.UNCHECKED);
        assertThat(report.unchecked()).hasSameSizeAs(CheckCode.values());
    }

    @Test
    void runsByHandDoNotHideAKilledSchedule() throws IOException {
        try (var _ = journal.begin(journal.requireSetup(), NOW)) {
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

        Files.delete(Path.of(newest.file(newest.items().getFirst()).name()));
        assertThat(findings()).containsExactly("old");
    }

    @Test
    void tellsTheAgeOfExactlyWhatIsDestroyed() throws IOException {
        record(write(folder, 72, "web:1", "db"), true);
        record(write(folder, 3, "web:1"), true);

        assertThat(age("web:1")).startsWith("Last backup of web: 3 h");
        assertThat(age("web:1", "db")).startsWith("Oldest").contains("3 days ago");
        assertThat(age("web:2", "db")).startsWith("No backup known on this computer holds web.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"version\":6}", "{\"version\":2}", "{\"version\":1}", "", "{"})
    void reportsAndKeepsAFileThatItCannotRead(String text) throws IOException {
        var file = Files.writeString(journal.file().directory().resolve("journal.json"), text);

        try (var recorder = journal.begin(new BackupFolder(folder), BackupScope.EVERYTHING, NOW)) {
            assertThat(recorder.fault()).isPresent();
        }
        assertThat(open("new", "m1", "m2", "m3").status().fault()).isPresent();
        assertThat(age("web"))
                .contains("not known", text.contains("6") ? "newer Pileus" : "damaged");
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
        var scene = Scene.of(Software.INCUS_NEWEST, members);
        Stream.of(members).forEach(member -> scene.certificate("server", member));
        var cluster =
                new ClusterRegistry(configuration)
                        .register(PROD, scene.imageWithCertificate(certificate));
        return new BackupJournals(configuration).of(cluster, "prod", "m1");
    }

    private StoredBackup record(StoredBackup backup, boolean scheduled) {
        try (var recorder =
                scheduled
                        ? journal.begin(journal.requireSetup(), backup.startedAt())
                        : journal.begin(
                                new BackupFolder(folder),
                                backup.manifest().orElseThrow().scope(),
                                backup.startedAt())) {
            recorder.wrote(backup);
        }
        return backup;
    }

    private List<String> findings() {
        return HealthChecks.evaluate(
                        Scene.of(Software.INCUS_NEWEST, "m1")
                                .image()
                                .withObservation(journal.status()),
                        HealthSurvey.NONE,
                        NOW)
                .findings()
                .stream()
                .filter(one -> one.code().name().equals("BACKUPS"))
                .map(Finding::subject)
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
