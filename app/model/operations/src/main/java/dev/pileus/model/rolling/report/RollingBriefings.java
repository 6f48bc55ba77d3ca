package dev.pileus.model.rolling.report;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.PlanBriefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.move.RiskEffects;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.members.maintenance.RunRestarts;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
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
        var foreseen = foreseen(plan);
        for (var member : foreseen) {
            if (image.member(member)
                    .filter(known -> known.condition() != MemberStatus.EVACUATED)
                    .isEmpty()) {
                continue;
            }
            var forecast = EvacuationForecast.of(image, member, plan.request().mode());
            effects.addAll(MaintenanceEffects.of(forecast, image));
            restarts.add(image, forecast);
            // An effect folds the caution of a single evacuation, which the run words differently.
            forecast.outages()
                    .forEach(risk ->
                            Collections.replaceAll(
                                    remarks, RiskEffects.remark(risk), risk.remark()));
        }
        // The run checks the quorum itself, for each turn.
        effects.removeIf(effect -> effect.subject().equals(Affected.DATABASE));
        remarks.removeAll(restarts.restartRemarks());
        var briefing = Briefing.of(restarts.effects(effects), remarks, messages);
        if (foreseen.isEmpty() || foreseen.size() == plan.members().size()) {
            return briefing;
        }
        var headline =
                Phrase.of(
                        "plan.effect.firstMembers",
                        foreseen.size(),
                        plan.members().size(),
                        briefing.headline());
        return Briefing.under(
                new Remark(briefing.tone(), headline), briefing.lines(), briefing.notes());
    }

    /// Returns the members of the turns whose evacuations the plan has forecast.
    private static List<String> foreseen(RollingPlan plan) {
        var members = new ArrayList<String>();
        for (var turn : plan.turns()) {
            if (plan.request().job().evacuates() && members.size() < RunRestarts.MOST_FORECASTS) {
                members.addAll(turn.members());
            }
        }
        return members;
    }
}
