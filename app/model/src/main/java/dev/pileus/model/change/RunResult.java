package dev.pileus.model.change;

import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How the run of a plan has ended. The row states and the undo are the plan's own, whatever the
/// read-back has found, so that a retry repeats no completed step.
///
/// @param outcome the released view, whose remarks put the findings into words
/// @param report empty if the plan was refused, has failed, or states no expected result
/// @param findings the most serious first; of a failed plan, only the definite differences
public record RunResult(
        Outcome outcome, Optional<ResultReport> report, List<ResultFinding> findings) {
    public RunResult {
        findings = List.copyOf(findings);
    }

    /// Returns the result of a run of which nothing was read back.
    public static RunResult of(Outcome outcome) {
        return new RunResult(outcome, Optional.empty(), List.of());
    }

    /// Returns the result of a plan whose steps have all completed.
    public static RunResult completed(Outcome own, ResultReport report) {
        var outcome =
                new Outcome(report.isAsPlanned(), report.remarks(), own.states(), own.followUp());
        boolean silent = report.isAsPlanned() && report.postconditions().isEmpty();
        return new RunResult(
                outcome, silent ? Optional.empty() : Optional.of(report), report.findings());
    }

    /// Returns the result of a failed plan, with the differences of its completed steps.
    public static RunResult failed(Outcome own, List<ResultFinding> differences) {
        var further =
                differences.stream()
                        .map(ResultFinding::remark)
                        .filter(remark -> !own.remarks().contains(remark));
        var remarks = Stream.concat(own.remarks().stream(), further).toList();
        return new RunResult(
                new Outcome(false, remarks, own.states(), own.followUp()),
                Optional.empty(),
                differences);
    }

    /// Returns whether the plan has done its steps without a fault, but they were less than was
    /// asked for. Such a plan puts a caution before its message of success.
    public boolean isPartial() {
        var tones = outcome.remarks().stream().map(Remark::tone).toList();
        return !outcome.isDone()
                && report.isEmpty()
                && findings.isEmpty()
                && tones.indexOf(Tone.OK) > 0
                && !tones.contains(Tone.DANGER);
    }

    public RunResult asUndo() {
        return new RunResult(outcome.asUndo(), report, findings);
    }
}
