package dev.pileus.model.repair.wayout;

import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// The plan of a [WayOut]. Each attempt begins with a new diagnosis, also a retry that skips steps,
/// since a member may have come back meanwhile.
interface WayOutPlan extends StepPlan {
    /// Diagnoses again, and returns why the plan no longer applies; blocks.
    Optional<Remark> recheck();

    @Override
    default boolean changesHosts() {
        return true;
    }

    @Override
    default Outcome run(StepContext context, Progress progress) {
        progress.tell(Phrase.of("diagnosis.rechecking"), -1);
        return recheck()
                .map(changed -> Outcome.failed(List.of(changed)))
                .orElseGet(() -> StepPlan.super.run(context, progress));
    }
}
