package dev.pileus.model.request;

import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// A plan that must not run, whatever its own checks say. Shows its steps.
///
/// @param showsCommands whether another client may carry the steps out
record RefusedPlan(PlannedChange draft, Remark obstacle, boolean showsCommands)
        implements PlannedChange {
    private static final Remark RESTRICTED =
            new Remark(
                    Tone.DANGER, Phrase.of("plan.forbidden"), Phrase.of("plan.forbidden.detail"));

    /// Refuses a plan that the console's restricted certificate does not permit.
    static RefusedPlan restricted(PlannedChange draft) {
        return new RefusedPlan(draft, RESTRICTED, true);
    }

    /// Returns the plan's sheet without its verdicts and remarks, which ignore the obstacle.
    @Override
    public PlanSheet sheet(Messages messages) {
        var sheet = draft.sheet(messages);
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                List.of(),
                sheet.heads(),
                sheet.rows(),
                "",
                "",
                obstacles(),
                showsCommands ? sheet.commands() : "",
                new PlanSheet.Approval(
                        sheet.approval().title(), false, sheet.approval().destructive(), ""));
    }

    @Override
    public List<Remark> obstacles() {
        return List.of(obstacle);
    }

    @Override
    public Outcome run(PlanRunner.Permit permit, Progress progress) {
        return Outcome.failed(obstacles());
    }
}
