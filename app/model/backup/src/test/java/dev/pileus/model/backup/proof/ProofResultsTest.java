package dev.pileus.model.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Tested;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProofResultsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final StoredBackup FIRST = backup(1, "one");

    @TempDir Path configuration;
    @TempDir Path folder;

    @Test
    void showsTheLastTestAndWhenTheInstanceWasLastProven() {
        assertThat(shown(FIRST)).isEqualTo("Never");
        add(2, Verdict.STARTED);
        add(3, Verdict.PASSED);
        assertThat(shown(FIRST)).isEqualTo("started, check passed · 2026-11-03");
        assertThat(shown(backup(4, "one"))).endsWith("check passed · 2026-11-03 (other copy)");

        add(5, Verdict.NOT_RUNNING);
        add(6, Verdict.CHECK_FAILED);
        assertThat(shown(FIRST))
                .isEqualTo("started, check failed · 2026-11-06 · last proven 2026-11-03");
        assertThat(results().read()).hasSize(2);
    }

    @Test
    void keepsTheResultOfEachBackupWhileItIsStored() {
        var instance = Tested.of(FIRST, FIRST.items().getFirst());
        var passed = new ProofResult(instance, day(3), day(5), Verdict.PASSED);
        var failed = new ProofResult(instance, day(4), day(6), Verdict.CHECK_FAILED);
        var older = new ProofResult(instance, day(1), day(7), Verdict.PASSED);
        List.of(passed, failed, older).forEach(result -> results().add(result, _ -> true));
        assertThat(results().read()).containsExactly(older, failed, passed);

        var last = new ProofResult(instance, day(8), day(9), Verdict.NOT_RUNNING);
        results().add(last, day(4)::equals);
        assertThat(results().read()).containsExactly(last, older, failed);
    }

    @Test
    void aTestWithoutACheckDoesNotEraseAPassedCheck() {
        add(2, Verdict.PASSED);
        add(3, Verdict.STARTED);
        add(4, Verdict.STARTED);

        assertThat(results().read()).map(ProofResult::testedAt).containsExactly(day(4), day(2));
    }

    @Test
    void aLaterTestOfAnOlderCopyDoesNotHideAFailure() {
        var newest = backup(2, "one");
        var instance = Tested.of(newest, newest.items().getFirst());
        results().add(new ProofResult(instance, day(2), day(3), Verdict.CHECK_FAILED), _ -> true);
        add(4, Verdict.PASSED);

        assertThat(shown(newest)).startsWith("started, check failed · 2026-11-03");
    }

    @Test
    void aRecreatedInstanceInheritsNoResult() {
        add(2, Verdict.PASSED);

        assertThat(shown(backup(3, "two"))).isEqualTo("Never");
    }

    @Test
    void aResultOfAWrongClockDoesNotHideALaterFailure() {
        add(30, Verdict.PASSED);
        add(2, Verdict.CHECK_FAILED);

        assertThat(shown(FIRST)).isEqualTo("started, check failed · 2026-11-02");
    }

    @Test
    void keepsResultsOfAFolderThatCannotBeWritten() throws IOException {
        // A file in place of the folder stops root too.
        folder = Files.createFile(folder.resolve("file"));
        add(2, Verdict.PASSED);

        assertThat(results().shared()).doesNotExist();
        assertThat(shown(FIRST)).contains("check passed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"version\": 2}", "{\"version\": 1}", "{", ""})
    void neverOverwritesANewerOrDamagedFile(String text) throws IOException {
        Files.writeString(results().shared(), text);

        assertThatThrownBy(() -> add(2, Verdict.PASSED)).isInstanceOf(FailedException.class);
        assertThat(results().shared()).hasContent(text);
    }

    @Test
    void marksTheCopyOfAnInstanceThatANewerBackupHasMissed() {
        var missed = new BackupOmission(BackupOmission.Reason.FAILED, "default/db", "");
        var collector =
                new NewestCopy.Collector(List.of(), new ClusterRegistry(configuration).read());
        collector.add(
                ProofSamples.backup(
                        day(2), List.of(missed), ProofSamples.instance(Guest.running("web"))));
        collector.add(FIRST);

        assertThat(collector.copies())
                .extracting(copy -> copy.item().name() + " " + copy.missedSince())
                .containsExactly("db true", "web false");
    }

    private ProofResults results() {
        return ProofResults.of(configuration, new BackupFolder(folder));
    }

    private void add(int day, Verdict verdict) {
        var instance = Tested.of(FIRST, FIRST.items().getFirst());
        results().add(new ProofResult(instance, FIRST.startedAt(), day(day), verdict), _ -> true);
    }

    private String shown(StoredBackup newest) {
        var collector =
                new NewestCopy.Collector(
                        results().read(), new ClusterRegistry(configuration).read());
        collector.add(newest);
        collector.add(FIRST);
        assertThat(collector.copies()).hasSize(1);
        return ENGLISH.text(collector.copies().getFirst().lastTest());
    }

    private static StoredBackup backup(int day, String uuid) {
        var item = ProofSamples.instance(Guest.running("db").with("volatile.uuid", uuid));
        return ProofSamples.backup(day(day), List.of(), item);
    }

    private static Instant day(int day) {
        return Instant.parse("2026-11-%02dT12:00:00Z".formatted(day));
    }
}
