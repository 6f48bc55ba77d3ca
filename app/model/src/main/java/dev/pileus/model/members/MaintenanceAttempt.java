package dev.pileus.model.members;

import dev.pileus.client.ServerApi;
import dev.pileus.model.actions.MaintenanceRun;
import dev.pileus.model.actions.PlanResult;
import dev.pileus.model.internal.maintenance.Relocation;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;

/// The result of an evacuation or restore, with a headline that is translated throughout.
record MaintenanceAttempt(PlanResult result, Remark headline) {
    static MaintenanceAttempt run(ServerApi server, Plan plan) {
        var own = new ArrayList<Phrase>();
        var result =
                ScopedValue.where(Relocation.FAILURE, own::add)
                        .call(() -> new MaintenanceRun(server).carryOut(plan));
        var plain = OutcomeTexts.headline(result);
        var detail = own.isEmpty() ? plain.detail() : own.getFirst();
        return new MaintenanceAttempt(result, new Remark(plain.tone(), plain.headline(), detail));
    }

    /// Returns the headline, followed by how the instances differ from the plan.
    Phrase sentences() {
        var remarks = OutcomeTexts.of(result, headline);
        return new Phrase.Joined(" ", remarks.stream().map(Remark::sentences).toList());
    }
}
