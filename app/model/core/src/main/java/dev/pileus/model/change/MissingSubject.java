package dev.pileus.model.change;

import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.List;

/// The plan of a request that names a volume or a connection which is not known. It cannot run.
public record MissingSubject(String name) implements PlannedChange {
    @Override
    public PlanSheet sheet(Messages messages) {
        return new PlanSheet(
                name,
                "",
                List.of(),
                List.of(messages.text("plan.subject"), messages.text("plan.action"), "", "", ""),
                List.of(),
                "",
                "",
                obstacles(),
                "",
                new PlanSheet.Approval(messages.text("plan.missing.run"), false, false, ""));
    }

    @Override
    public List<Remark> obstacles() {
        return List.of(Remark.danger("plan.missing", name));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return Outcome.failed(obstacles());
    }
}
