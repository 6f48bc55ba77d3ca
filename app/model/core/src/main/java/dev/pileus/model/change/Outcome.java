package dev.pileus.model.change;

import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the run of a plan has ended. The plan returns its own account, to which [PlanRunner] adds
/// the read-back. The row states and the follow-up stay the plan's own, so that a retry repeats no
/// completed step.
///
/// @param isDone false if the change was refused or not completed; what remains can be retried
/// @param remarks at least one; the first summarizes the outcome
/// @param states the final state, such as done or failed, of each row in the plan dialog's table,
///   by row key
/// @param report empty if the plan was refused, has failed, or states no expected result
/// @param findings the most serious first; of a failed plan, only the definite differences
/// @param isRefused whether the runner did not begin the plan
public record Outcome(
        boolean isDone,
        List<Remark> remarks,
        Map<Object, State> states,
        Optional<FollowUp> followUp,
        Optional<ResultReport> report,
        List<ResultFinding> findings,
        boolean isRefused) {
    private static final int MAX_DETAIL = 600;

    /// The characters kept at the end of a longer detail, where servers put the cause.
    private static final int KEPT_END = 400;

    private static final int MAX_LINES = 3;

    public Outcome {
        remarks = List.copyOf(remarks);
        states = Map.copyOf(states);
        findings = List.copyOf(findings);
    }

    /// Creates an outcome of which nothing has been read back.
    public Outcome(
            boolean isDone,
            List<Remark> remarks,
            Map<Object, State> states,
            Optional<FollowUp> followUp) {
        this(isDone, remarks, states, followUp, Optional.empty(), List.of(), false);
    }

    /// Returns the outcome of a change that has not been made.
    public static Outcome failed(List<Remark> remarks) {
        return new Outcome(false, remarks, Map.of(), Optional.empty());
    }

    static Outcome refused(List<Remark> reasons) {
        return new Outcome(
                false, reasons, Map.of(), Optional.empty(), Optional.empty(), List.of(), true);
    }

    /// Returns the outcome of a completed plan after its read-back, which decides whether it is
    /// done.
    public Outcome withReport(ResultReport read) {
        boolean silent = read.isAsPlanned() && read.postconditions().isEmpty();
        return new Outcome(
                read.isAsPlanned(),
                read.remarks(),
                states,
                followUp,
                silent ? Optional.empty() : Optional.of(read),
                read.findings(),
                false);
    }

    /// Returns this outcome with another offer in place of its own.
    public Outcome withFollowUp(FollowUp other) {
        return new Outcome(
                isDone, remarks, states, Optional.of(other), report, findings, isRefused);
    }

    Outcome withRemark(Remark further) {
        var all = new ArrayList<>(remarks);
        all.add(further);
        return new Outcome(isDone, all, states, followUp, report, findings, isRefused);
    }

    /// Returns the outcome of a failed plan with the differences of its completed steps.
    Outcome withDifferences(List<ResultFinding> differences) {
        var all = new ArrayList<>(remarks);
        for (var difference : differences) {
            if (!remarks.contains(difference.remark())) {
                all.add(difference.remark());
            }
        }
        return new Outcome(false, all, states, followUp, Optional.empty(), differences, false);
    }

    /// Returns whether the plan has done its steps without a fault, but they were less than was
    /// asked for. Such a plan puts a caution before its message of success.
    public boolean isPartial() {
        var tones = remarks.stream().map(Remark::tone).toList();
        return !isDone
                && report.isEmpty()
                && findings.isEmpty()
                && tones.indexOf(Tone.OK) > 0
                && !tones.contains(Tone.DANGER);
    }

    /// Returns this outcome worded for an undo: after a success, its first remark says that the
    /// change was undone.
    public Outcome asUndo() {
        if (!isDone) {
            return this;
        }
        var all = new ArrayList<>(remarks);
        var first = all.getFirst();
        all.set(
                0,
                new Remark(
                        first.tone(), Phrase.of("plan.undone", first.headline()), first.detail()));
        return new Outcome(true, all, states, followUp, report, findings, isRefused);
    }

    /// Returns the first remark, shortened for a notice; the dialog shows the full text and the
    /// failed request.
    public Phrase summary() {
        return new Phrase.Told(messages -> {
            var first = remarks.getFirst();
            var reason = messages.text(ErrorTexts.reason(first.detail()));
            var detail =
                    reason.lines().count() > MAX_LINES ? reason.replaceAll("\\s+", " ") : reason;
            var told =
                    detail.length() > MAX_DETAIL
                            ? detail.substring(0, MAX_DETAIL - KEPT_END)
                                    + "…"
                                    + detail.substring(detail.length() - KEPT_END)
                            : detail;
            return (messages.text(first.headline()) + " " + told).strip();
        });
    }
}
