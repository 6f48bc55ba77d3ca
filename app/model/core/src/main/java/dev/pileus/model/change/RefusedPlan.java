package dev.pileus.model.change;

import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.List;

/// A plan that must not run, whatever its own checks say. Shows its steps.
///
/// @param showsCommands whether another client may carry the steps out
public record RefusedPlan(PlannedChange draft, Remark obstacle, boolean showsCommands)
        implements PlannedChange {
    /// Refuses a draft that is certain to fail, unless it has an obstacle of its own.
    public static PlannedChange of(PlannedChange draft, Remark reason) {
        return draft.obstacles().isEmpty() ? new RefusedPlan(draft, reason, true) : draft;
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
                sheet.approximate(),
                new PlanSheet.Approval(
                        sheet.approval().title(), false, sheet.approval().destructive(), ""));
    }

    @Override
    public List<Remark> obstacles() {
        return List.of(obstacle);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return Outcome.failed(obstacles());
    }
}
