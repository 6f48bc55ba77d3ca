package dev.pileus.model.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Tested;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the results of backup tests that a release saved with [#main].
class ReleasedProofsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/e153f603");
    private static final BackupFolder UNMOUNTED = new BackupFolder(Path.of("/unmounted/nas"));

    /// One result of each verdict, newest first. `db` keeps the last test that proved it.
    private static final List<ProofResult> RESULTS =
            List.of(
                    result("db", 6, Verdict.CHECK_FAILED),
                    result("mail", 5, Verdict.CHECK_UNFINISHED),
                    result("cache", 4, Verdict.NOT_RUNNING),
                    result("queue", 3, Verdict.NOT_RESTORED),
                    result("web", 2, Verdict.STARTED),
                    result("db", 1, Verdict.PASSED));

    static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        var nas = new BackupFolder(Files.createDirectories(folder.resolve("nas")));
        var results =
                new ProofResults(
                        ProofResults.of(folder, nas).shared(),
                        ProofResults.of(folder, UNMOUNTED).local());
        RESULTS.reversed().forEach(result -> results.add(result, _ -> true));
    }

    @Test
    void readsTheResultsBesideTheBackups(@TempDir Path configuration) {
        var nas = new BackupFolder(FOLDER.resolve("nas"));

        assertThat(ProofResults.of(configuration, nas).read()).isEqualTo(RESULTS);
    }

    @Test
    void readsTheResultsInTheConfiguration() {
        assertThat(ProofResults.of(FOLDER, UNMOUNTED).read()).isEqualTo(RESULTS);
    }

    private static ProofResult result(String name, int day, Verdict verdict) {
        var backupAt = Instant.parse("2026-01-0" + day + "T02:00:00Z");
        var instance = new Tested("a".repeat(64), "shop/" + name, "uuid-of-" + name);
        return new ProofResult(instance, backupAt, backupAt.plusSeconds(3600), verdict);
    }
}
