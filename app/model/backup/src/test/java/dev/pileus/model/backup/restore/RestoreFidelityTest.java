package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Project;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.retention.ArchiveFixture;
import dev.pileus.model.backup.retention.StoreScenario;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreFidelityTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Guest WEB = Guest.stopped("web").on("m1");

    private final SampleBackup backup = new SampleBackup();
    private RestoreSelection selection = RestoreSelection.EVERYTHING;

    @Test
    void namesTheSourceOfEachArchiveIfTheyDiffer(@TempDir Path folder) throws IOException {
        backup.add(WEB).add(Guest.stopped("db").on("m1")).write(folder.resolve("20200101T000000Z"));
        backup.items.removeLast();
        backup.omissions.add(new BackupOmission(Reason.FAILED, "default/db", ""));
        backup.write(folder.resolve("20200102T000000Z-incomplete"));

        var plan = planFrom(folder);

        assertThat(plan.isWhole()).isTrue();
        assertThat(cautions(plan))
                .containsPattern("From backup 20200101T000000Z.*: default/db\\.")
                .containsPattern("From backup 20200102T000000Z.*: default/web\\.");
    }

    @Test
    void blamesDamageOnTheBackupThatHasIt(@TempDir Path folder) throws IOException {
        backup.add(WEB).write(folder.resolve("20200101T000000Z"));
        Files.delete(backup.write(folder.resolve("20200102T000000Z")).resolve("web"));

        var plan = planFrom(folder);

        assertThat(plan.findings().backups()).containsExactly("20200101T000000Z");
        assertThat(cautions(plan)).containsPattern("Backup 20200102T000000Z .* is not whole");
    }

    @Test
    void restoresAnArchiveThatMayLackFilesButDoesNotSucceed() {
        backup.add(WEB).omissions.add(new BackupOmission(Reason.DELETED, "default/web", ""));
        selection = RestoreSelection.instance("", "web");

        assertThat(plan().steps()).hasSize(1);
        assertThat(plan().isWhole()).isFalse();
        assertThat(cautions(plan())).contains("may lack files");
    }

    @Test
    void warnsOfAFailedTestAndNamesTheBackupThatPassed(@TempDir Path folder) throws IOException {
        var store = new BackupFolder(folder);
        var scenario = new StoreScenario(() -> store, folder);
        var good = scenario.backUp(Capture.Method.STOPPED, "web", "db");
        var bad = scenario.backUp(Capture.Method.STOPPED, "web", "db");
        scenario.test(good, "web", ProofResult.Verdict.PASSED);
        scenario.test(bad, "web", ProofResult.Verdict.CHECK_FAILED);
        scenario.test(bad, "db", ProofResult.Verdict.NOT_RUNNING);

        for (var id : List.of("", "latest", bad.id())) {
            var choice =
                    BackupChoice.of(
                            new BackupLocation(folder, id, ""),
                            folder,
                            selection,
                            InstantSource.system());
            var fidelity = new RestoreFidelity(choice, image(), _ -> MemberUpload.DIRECT);
            choice.items().forEach(fidelity::addRestored);

            // No backup of db has ever run, so its failure may not be that of the archive.
            assertThat(choice.refusals(choice.items())).hasSize(id.equals(bad.id()) ? 0 : 1);

            assertThat(fidelity.findings().cautions())
                    .map(caution -> ArchiveFixture.ENGLISH.text(caution.sentences()))
                    .satisfiesExactly(
                            web ->
                                    assertThat(web)
                                            .contains(
                                                    bad.id() + " failed its test for default/web",
                                                    "a good result is " + good.id()),
                            db ->
                                    assertThat(db)
                                            .contains(
                                                    "default/db",
                                                    "did not run",
                                                    "No other backup"));
        }

        scenario.test(good, "db", ProofResult.Verdict.STARTED);
        var newest =
                BackupChoice.of(
                        new BackupLocation(folder, "", ""),
                        folder,
                        selection,
                        InstantSource.system());
        assertThat(newest.refusals(newest.items())).hasSize(2);
    }

    @Test
    void marksWhatWasReadWhileRunning() {
        backup.add(WEB).add(Guest.running("db").on("m1"));

        assertThat(cautions(plan()))
                .containsPattern("(?i)read while running.*default/db")
                .contains("consistency auto");
        assertThat(plan().findings().cautions()).asString().doesNotContain("default/web");
    }

    @Test
    void asksBeforeItRestoresAnArchiveWhosePauseHasFailed() {
        backup.add(Guest.running("db").on("m1"));
        assertThat(plan().acknowledgement()).isEmpty();

        backup.withFailedPause();
        assertThat(plan().acknowledgement()).isPresent();
    }

    @Test
    void checksRoomByTheUnpackedSize() {
        backup.add(WEB).add(Guest.stopped("vm").on("m2").vm());
        backup.items.replaceAll(one -> one.read(one.capture(), 150L << 30));

        assertThat(plan().omitted())
                .extracting(one -> ENGLISH.text(one.sentence()))
                .singleElement()
                .asString()
                .contains("web", "at least 150");
        // Incus skips the zeros of a disk.
        assertThat(cautions(plan())).contains("may be too small");
    }

    @Test
    void turnsOffAnIsoThatNeitherTheBackupNorTheTargetHas() {
        backup.add(WEB.vm().device("cd", "type=disk", "pool=local", "source=setup"));
        assertThat(plan().omitted()).hasSize(1);

        backup.omissions.add(new BackupOmission(Reason.ISO, "default/local/setup@m1", ""));
        assertThat(plan().isWhole()).isTrue();
        assertThat(cautions(plan())).contains("without the ISO volume setup");
        assertThat(devices()).containsEntry("cd", Map.of("type", "none"));

        backup.presentVolumes.add(new Entity.Volume("local", "default", "setup", "m1"));
        assertThat(devices().get("cd")).containsEntry("source", "setup");
    }

    @Test
    void namesWhatTheWayToAMemberCosts() {
        backup.add(WEB);
        assertThat(cautions(plan())).doesNotContain("ACLs", MemberUpload.CLIENT);

        backup.way = MemberUpload.CERTIFICATE;
        assertThat(cautions(plan())).contains(MemberUpload.CLIENT).doesNotContain("ACLs");

        assertThat(plan().acknowledgement()).isEmpty();

        backup.way = MemberUpload.MOVE;
        assertThat(cautions(plan())).contains("may lose their hard links, ACLs");
        assertThat(plan().acknowledgement()).isPresent();
    }

    @Test
    void warnsOfTheAclsOfARootThatIsShiftedOnDisk() {
        var key = "volatile.last_state.idmap";
        backup.add(WEB.with(key, "[]")).add(Guest.stopped("db").on("m1").with(key, "[{}]"));

        assertThat(cautions(plan())).contains("shifted the owners on disk: db.");
    }

    private Map<String, Map<String, String>> devices() {
        var upload =
                (ArchiveImport.OfInstance)
                        ((ArchiveTask) plan().steps().getFirst().task()).upload();
        return upload.rewrite().devices(upload.source().devices());
    }

    private BackupRestorePlan plan() {
        return backup.plan(image(), selection, RestoreMapping.NONE);
    }

    private ClusterImage image() {
        var base =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .uses("m1", 1, 900)
                        .uses("m2", 1, 900)
                        .image();
        return new ClusterImage(
                base.takenAt(),
                base.link(),
                base.server(),
                base.cluster(),
                base.members(),
                base.groups(),
                base.instances(),
                base.operations(),
                base.warnings(),
                base.certificates(),
                base.unread(),
                new ClusterDefinitions(
                        List.of(backup.pool.definition()),
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(new Project("default", "", Map.of(), List.of()))),
                Set.of(),
                base.observations());
    }

    private BackupRestorePlan planFrom(Path folder) {
        var choice =
                BackupChoice.of(
                        BackupLocation.of(folder), folder, selection, InstantSource.system());
        return backup.plan(choice, image(), selection, RestoreMapping.NONE);
    }

    private static String cautions(BackupRestorePlan plan) {
        return plan.cautions().stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
