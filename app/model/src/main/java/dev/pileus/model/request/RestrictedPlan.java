package dev.pileus.model.request;

import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// A plan that the console's restricted certificate does not permit. Shows the steps and commands,
/// which an administrator can carry out, and cannot run.
record RestrictedPlan(PlannedChange draft) implements PlannedChange {
    private static final Remark OBSTACLE =
            new Remark(
                    Tone.DANGER, Phrase.of("plan.forbidden"), Phrase.of("plan.forbidden.detail"));

    /// Returns the plan's sheet without its verdicts and remarks, which rest on the restricted
    /// certificate's partial view of the cluster.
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
                sheet.commands(),
                new PlanSheet.Approval(
                        sheet.approval().title(), false, sheet.approval().destructive(), ""));
    }

    @Override
    public List<Remark> obstacles() {
        return List.of(OBSTACLE);
    }

    @Override
    public Outcome run(PlanRunner.Permit permit, Progress progress) {
        return Outcome.failed(obstacles());
    }
}
