package dev.pileus.model.members;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.expected.InstanceGoal.Judgement;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.members.maintenance.MaintenanceRunner;
import dev.pileus.model.members.maintenance.PlanCheck;
import dev.pileus.model.members.maintenance.PlanResult;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The result of an evacuation or restore, with a headline that is translated throughout.
record MaintenanceAttempt(PlanResult result, Remark headline) {
    static MaintenanceAttempt run(
            StepContext context, MaintenanceForecast forecast, Consumer<Phrase> progress) {
        var report =
                new MaintenanceRunner(context, forecast, MaintenanceRunner.IDLE_TIMEOUT, progress)
                        .run();
        var result = report.result();
        var plain = OutcomeTexts.headline(result);
        var detail = report.failure().orElse(plain.detail());
        return new MaintenanceAttempt(result, new Remark(plain.tone(), plain.headline(), detail));
    }

    /// Returns a completed attempt with the instances as the read-back has last judged them.
    MaintenanceAttempt with(Map<InstanceKey, Optional<Judgement>> judged) {
        var instances = new ArrayList<PlanResult.InstanceResult>();
        for (var goal : InstanceGoal.predicted(result.forecast())) {
            if (judged.containsKey(goal.key())) {
                instances.add(PlanCheck.released(goal.key(), judged.get(goal.key())));
            }
        }
        var full = new PlanResult(result.forecast(), result.ending(), instances);
        return new MaintenanceAttempt(full, OutcomeTexts.headline(full));
    }

    /// Returns the headline, followed by how the instances differ from the plan.
    Phrase sentences() {
        var remarks = OutcomeTexts.of(result, headline);
        return new Phrase.Joined(" ", remarks.stream().map(Remark::sentences).toList());
    }
}
