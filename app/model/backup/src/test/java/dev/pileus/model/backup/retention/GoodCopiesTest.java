package dev.pileus.model.backup.retention;

import static dev.pileus.model.backup.store.Capture.Method.PAUSED;
import static dev.pileus.model.backup.store.Capture.Method.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoodCopiesTest {
    @TempDir Path folder;
    private StoreScenario scenario;

    @BeforeEach
    void begin() {
        scenario = new StoreScenario(() -> new BackupFolder(folder), folder.resolve("console"));
    }

    @Test
    void keepsTheNewestCopyOfOneMomentUntilThereIsANewerOne() throws IOException {
        scenario.backUp(PAUSED, "db");
        scenario.backUp(PAUSED, "db");
        scenario.backUp(RUNNING, "db");
        assertThat(scenario.prune(1))
                .containsExactly("last", "newest copy of db that shows one moment", "");

        scenario.backUp(PAUSED, "db");
        assertThat(scenario.prune(1)).containsExactly("last", "", "");
    }

    @Test
    void backupsThatCouldNotPauseDisplaceAllButThoseOfOneMoment() throws IOException {
        var fault = new CaptureFault(Cause.TOO_LARGE, 300, "");
        var torn = new Capture(RUNNING, 0, false, Optional.of(fault));
        scenario.backUp(RUNNING, "db");
        var first = scenario.backUp(torn, "db");
        assertThat(first.state()).isEqualTo(StoredBackup.State.INCOMPLETE);
        assertThat(first.requireManifest().version()).isEqualTo(3);
        assertThat(first.store().read("latest").items().getFirst().capture()).isEqualTo(torn);
        scenario.backUp(torn, "db");
        assertThat(scenario.prune(1)).containsExactly("last", "", "");

        scenario.backUp(PAUSED, "db");
        scenario.backUp(PAUSED, "db");
        scenario.backUp(torn, "db");
        scenario.backUp(torn, "db");
        assertThat(scenario.prune(2)).containsExactly("last", "last", "last", "last", "");
    }

    @Test
    void thinsToTheCopyThatPassedWithItsVolume() throws IOException {
        var good = scenario.backUp(PAUSED, "app", "vol", "web");
        scenario.test(good, "app", Verdict.PASSED);
        scenario.test(scenario.backUp(PAUSED, "app", "vol", "web"), "app", Verdict.CHECK_FAILED);

        assertThat(scenario.prune(1))
                .containsExactly(
                        "last, but it failed its test", "newest copy of app that passed its test")
                .isEqualTo(scenario.prune(1));
        assertThat(good.store().read(good.id()).items())
                .map(BackupItem::name)
                .containsExactly("app", "vol");
    }

    @Test
    void onlyAPassedCheckReplacesAPassedCheck() throws IOException {
        scenario.test(scenario.backUp(PAUSED, "db"), "db", Verdict.PASSED);
        var newer = scenario.backUp(PAUSED, "db");
        assertThat(scenario.prune(1)).doesNotContain("");
        scenario.test(newer, "db", Verdict.STARTED);
        assertThat(scenario.prune(1)).doesNotContain("");
        scenario.test(newer, "db", Verdict.PASSED);
        assertThat(scenario.prune(1)).containsExactly("last", "");
    }

    @Test
    void aCopyThatFailedReplacesNoUntestedOne() throws IOException {
        scenario.backUp(PAUSED, "db");
        scenario.test(scenario.backUp(PAUSED, "db"), "db", Verdict.NOT_RUNNING);
        assertThat(scenario.prune(1))
                .containsExactly(
                        "last, but it failed its test",
                        "newest copy of db that has not failed its test");

        scenario.backUp(RUNNING, "db");
        assertThat(scenario.prune(1))
                .endsWith("newest copy of db that shows one moment and has not failed its test");
    }

    @Test
    void onlyAPassedCheckClearsAFailedOne() throws IOException {
        scenario.backUp(PAUSED, "db");
        var corrupt = scenario.backUp(PAUSED, "db");
        for (var verdict :
                List.of(
                        Verdict.CHECK_FAILED,
                        Verdict.STARTED,
                        Verdict.NOT_RESTORED,
                        Verdict.STARTED)) {
            scenario.test(corrupt, "db", verdict);
            assertThat(scenario.prune(1))
                    .endsWith("newest copy of db that has not failed its test");
        }
        scenario.test(corrupt, "db", Verdict.PASSED);
        assertThat(scenario.prune(1)).containsExactly("last", "");
    }

    @Test
    void aCopyThatDoesNotRunReplacesNoneThatDoes() throws IOException {
        scenario.test(scenario.backUp(PAUSED, "db"), "db", Verdict.CHECK_UNFINISHED);
        scenario.test(scenario.backUp(PAUSED, "db"), "db", Verdict.NOT_RUNNING);

        assertThat(scenario.prune(1)).endsWith("newest copy of db that ran in its test");
    }

    @Test
    void aDamagedCopyThatPassedReplacesNoOlderOne() throws IOException {
        scenario.test(scenario.backUp(PAUSED, "db"), "db", Verdict.PASSED);
        var rotten = scenario.backUp(PAUSED, "db");
        scenario.test(rotten, "db", Verdict.PASSED);
        ArchiveFixture.flip(rotten);
        scenario.backUp(PAUSED, "db");

        assertThat(scenario.prune(1))
                .containsExactly(
                        "last", "not counted: Damaged", "newest copy of db that passed its test");
    }

    @Test
    void aPlanNamesWhatItsVerificationHasSpared() throws IOException {
        var old = scenario.backUp(PAUSED, "db");
        ArchiveFixture.flip(scenario.backUp(PAUSED, "db"));
        var plan = PrunePlan.of(scenario.keeping(1));

        var outcome = PlanRunner.withoutServer().run(plan, Consent.to(plan), Progress.NONE);

        assertThat(outcome.remarks())
                .map(remark -> ArchiveFixture.ENGLISH.text(remark.headline()))
                .contains("These backups keep more than the plan has shown: " + old.id() + ".");
        assertThat(outcome.remarks()).map(Remark::tone).startsWith(Tone.DANGER).endsWith(Tone.OK);
        assertThat(old.store().names()).contains(old.name());
    }

    @Test
    void deletesNothingIfTheResultsCannotBeRead() throws IOException {
        scenario.backUp(PAUSED, "db");
        var newest = scenario.backUp(PAUSED, "db");
        scenario.test(newest, "db", Verdict.CHECK_FAILED);
        var store = newest.store();
        Files.writeString(ProofResults.of(folder, store).shared(), "{");

        assertThat(scenario.keeping(1).forecast(BackupListing.of(store), List.of()))
                .hasSize(2)
                .noneMatch(RetentionDecision::removes);
        assertThatThrownBy(() -> scenario.prune(1)).hasMessageContaining("proof.file.damaged");
        assertThat(BackupWorth.read(folder.resolve("console"), store).rating(newest).tone())
                .as("the failure that this computer knows")
                .isEqualTo(Tone.DANGER);
    }
}
