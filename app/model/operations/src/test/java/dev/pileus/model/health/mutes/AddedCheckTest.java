package dev.pileus.model.health.mutes;

import static dev.pileus.model.health.HealthScene.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A check that releases up to 0.6.0 also listed under the code of an older one.
class AddedCheckTest {
    private static final CheckCode OLD = CheckCode.CEPH_HEALTH;
    private static final CheckCode ADDED = CheckCode.OVN_GATEWAYS;
    private static final Phrase TEXT = Phrase.verbatim("Slow.");
    private static final List<Finding> FOUND =
            List.of(
                    new Finding(
                            ADDED,
                            Severity.ERROR,
                            "data",
                            0,
                            TEXT,
                            TEXT,
                            Remedy.open(TEXT, Remedy.Page.MAP),
                            List.of()));

    private static HealthReport report(
            List<Finding> findings, List<HealthReport.Skipped> unchecked, CheckCode... passed) {
        return new HealthReport(
                NOW,
                findings,
                unchecked,
                List.of(passed),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void itsFindingFailsTheReport() {
        var report = report(FOUND, List.of(), OLD);

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.ERRORS);
        assertThat(report.findings()).extracting(Finding::subject).containsExactly("data");
    }

    @Test
    void itsGapLeavesTheReportUnchecked() {
        var report = report(List.of(), List.of(new HealthReport.Skipped(ADDED, TEXT)), OLD);

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.UNCHECKED);
        assertThat(report.isComplete(OLD)).isTrue();
    }

    @Test
    void isMutedUnderItsOwnCodeUntilItPasses(@TempDir Path directory) throws IOException {
        var file = directory.resolve("mutes.json");
        var book = new MuteBook(file);
        var failing = report(FOUND, List.of(), OLD);
        book.mute(FOUND, NOW, NOW.plusSeconds(60));
        book.apply(failing);

        assertThat(file).content().contains("\"OVN_GATEWAYS\"");
        assertThat(book.apply(failing).muted()).hasSize(1);
        book.apply(report(List.of(), List.of(), OLD, ADDED));
        assertThat(book.apply(failing).muted()).isEmpty();
    }
}
