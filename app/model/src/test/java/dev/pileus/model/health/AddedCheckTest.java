package dev.pileus.model.health;

import static dev.pileus.model.health.HealthScene.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A check that has no [CheckCode] of its own.
class AddedCheckTest {
    private static final CheckId OLD = CheckId.of(CheckCode.POOL_FULL);
    private static final CheckId ADDED = new CheckId("POOL_SLOW", CheckCode.POOL_FULL);
    private static final Phrase TEXT = Phrase.verbatim("Slow.");
    private static final List<CheckFinding> FOUND =
            List.of(
                    new CheckFinding(
                            ADDED,
                            Severity.ERROR,
                            "data",
                            0,
                            TEXT,
                            TEXT,
                            Remedy.open(TEXT, Remedy.Page.MAP)));

    private static Assessment assessment(
            List<CheckFinding> findings, List<Assessment.Skipped> unchecked, CheckId... passed) {
        return new Assessment(
                NOW, findings, unchecked, List.of(passed), List.of(), List.of(), List.of());
    }

    @Test
    void itsFindingFailsTheReleasedReport() {
        var report = ReleasedReports.report(assessment(FOUND, List.of(), OLD));

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.ERRORS);
        assertThat(report.passed()).isEmpty();
        assertThat(report.findings())
                .extracting(Finding::subject)
                .containsExactly("POOL_SLOW:data");
    }

    @Test
    void itsGapLeavesTheReleasedReportUnchecked() {
        var report =
                ReleasedReports.report(
                        assessment(List.of(), List.of(new Assessment.Skipped(ADDED, TEXT)), OLD));

        assertThat(report.verdict()).isEqualTo(HealthReport.Verdict.UNCHECKED);
        assertThat(report.passed()).isEmpty();
    }

    @Test
    void isMutedUnderItsOwnCodeUntilItPasses(@TempDir Path directory) throws IOException {
        var file = directory.resolve("mutes.json");
        var book = new MuteBook(file);
        var failing = assessment(FOUND, List.of(), OLD);
        book.add(FOUND, NOW, NOW.plusSeconds(60));
        book.apply(ReleasedReports.report(failing));

        assertThat(file).content().contains("\"POOL_SLOW\"");
        assertThat(book.applyTo(failing).muted()).hasSize(1);
        book.applyTo(assessment(List.of(), List.of(), OLD, ADDED));
        assertThat(book.applyTo(failing).muted()).isEmpty();
    }
}
