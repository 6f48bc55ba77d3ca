package dev.pileus.model.change;

import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of running a planned change.
///
/// @param isDone false if the change was refused or not completed; what remains can be retried
/// @param remarks at least one; the first summarizes the outcome
/// @param states the final state, such as done or failed, of each row in the plan dialog's table,
///   by row key
public record Outcome(
        boolean isDone,
        List<Remark> remarks,
        Map<Object, State> states,
        Optional<FollowUp> followUp) {
    private static final int MAX_DETAIL = 600;

    /// The characters kept at the end of a longer detail, where servers put the cause.
    private static final int KEPT_END = 400;

    private static final int MAX_LINES = 3;

    public Outcome {
        remarks = List.copyOf(remarks);
        states = Map.copyOf(states);
    }

    /// Returns the outcome of a change that has not been made.
    public static Outcome failed(List<Remark> remarks) {
        return new Outcome(false, remarks, Map.of(), Optional.empty());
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
        return new Outcome(true, all, states, followUp);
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
