package dev.pileus.model.repair.database;

import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;

/// A [Progress] that reports no step as done until the database has been changed. A retry before
/// that point thus repeats all steps, and stops again any daemon that was started in between.
///
/// @param change the step that changes the database
record RepairProgress(Progress progress, Step change) implements Progress {
    @Override
    public void tell(Phrase what, double share) {
        progress.tell(what, share);
    }

    @Override
    public void tell(Object row, State state) {
        progress.tell(row, state);
    }

    @Override
    public boolean isStopped() {
        return progress.isStopped();
    }

    @Override
    public boolean isDone(Object row) {
        return progress.isDone(change) && progress.isDone(row);
    }

    static boolean isDone(Outcome outcome, Step step) {
        return State.DONE.equals(outcome.states().get(step));
    }

    /// Appends sentences on the state of the daemons to the headline of the outcome's first remark,
    /// since a notification shows only that remark.
    static Outcome saying(Outcome outcome, List<Phrase> state) {
        var remarks = new ArrayList<>(outcome.remarks());
        var first = remarks.getFirst();
        var sentences = new ArrayList<>(state);
        sentences.addFirst(first.headline());
        remarks.set(0, new Remark(first.tone(), new Phrase.Joined(" ", sentences), first.detail()));
        return new Outcome(outcome.isDone(), remarks, outcome.states(), outcome.followUp());
    }
}
