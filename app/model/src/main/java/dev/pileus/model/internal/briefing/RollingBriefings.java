package dev.pileus.model.internal.briefing;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.internal.effect.Affected;
import dev.pileus.model.internal.effect.Briefing;
import dev.pileus.model.internal.effect.Effect;
import dev.pileus.model.internal.maintenance.RiskEffects;
import dev.pileus.model.internal.maintenance.RunRestarts;
import dev.pileus.model.plan.internal.Forecaster;
import dev.pileus.model.rolling.RollingPlan;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Decides what users read first of the preview of a rolling maintenance.
public final class RollingBriefings {
    private RollingBriefings() {}

    /// Returns the effects of the run's evacuations, and its other cautions; too slow for the FX
    /// thread.
    ///
    /// @param unreached the problems that the test of the hosts has found
    public static Briefing of(
            RollingPlan plan, List<Remark> unreached, ClusterImage image, Messages messages) {
        var obstacles = new ArrayList<>(plan.obstacles());
        var remarks = new ArrayList<>(plan.cautions());
        unreached.forEach(
                remark -> (remark.tone() == Tone.DANGER ? obstacles : remarks).add(remark));
        remarks.addAll(plan.notes());
        if (!obstacles.isEmpty()) {
            return PlanBriefings.ofRefused(obstacles, List.of(), remarks, messages);
        }
        var effects = new ArrayList<Effect>();
        var restarts = new RunRestarts();
        for (var member : leaving(plan, image)) {
            var forecast = Forecaster.INSTANCE.evacuation(image, member, plan.request().mode(), "");
            effects.addAll(MaintenanceEffects.of(forecast, image));
            restarts.add(image, forecast.plan());
            // An effect folds the caution of a single evacuation, which the run words differently.
            forecast.outages()
                    .forEach(risk ->
                            Collections.replaceAll(
                                    remarks, RiskEffects.remark(risk), risk.remark()));
        }
        // The run checks the quorum itself, for each turn.
        effects.removeIf(effect -> effect.subject().equals(Affected.DATABASE));
        effects.replaceAll(restarts::inRun);
        return Briefing.of(effects, remarks, messages);
    }

    private static List<String> leaving(RollingPlan plan, ClusterImage image) {
        if (!plan.request().job().evacuates()) {
            return List.of();
        }
        return plan.turns().stream()
                .flatMap(turn -> turn.members().stream())
                .limit(RunRestarts.MOST_FORECASTS)
                .flatMap(name -> image.member(name).stream())
                .filter(member -> member.condition() != MemberStatus.EVACUATED)
                .map(MemberImage::name)
                .toList();
    }
}
