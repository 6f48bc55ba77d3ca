package dev.pileus.model.settings.placement;

import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.Uncertainty;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the warnings for the plan that saves a placement scriptlet, by simulating evacuations and
/// a creation. Quick enough for any thread.
public final class ScriptletReview {
    private static final int MOST_EVACUATIONS = 12;
    private static final int FEWEST_EVACUATIONS = 2;

    /// The work budget for simulating evacuations. One simulation costs as much as the cluster has
    /// members, so this value divided by the member count gives the number to simulate.
    private static final int MOST_WORK = 600;

    private static final int NAMED = 5;

    private ScriptletReview() {}

    /// Returns the warnings about a scriptlet that the server would accept.
    ///
    /// @param source empty to remove the scriptlet
    public static List<Remark> cautions(ClusterImage image, String source) {
        if (source.isEmpty()) {
            return List.of(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("placement.save.removed"),
                            Phrase.of("placement.save.removed.detail")));
        }
        if (image.members().isEmpty()
                || ScriptletProblem.of(image.capabilities(), source).isPresent()) {
            return List.of();
        }
        var members =
                TrialCase.all(image).stream()
                        .filter(one -> one.kind() == TrialCase.Kind.EVACUATION)
                        .map(TrialCase::subject)
                        .toList();
        int most =
                Math.clamp(
                        MOST_WORK / image.members().size(), FEWEST_EVACUATIONS, MOST_EVACUATIONS);
        var setup = ScriptletSetup.forPlan(source).sharedBy(most / FEWEST_EVACUATIONS);
        var plans =
                members.stream()
                        .limit(most)
                        .map(one -> EvacuationForecast.under(image, one, setup))
                        .toList();
        var remarks = new ArrayList<Remark>();
        failing(plans).ifPresent(remarks::add);
        creation(image, setup).ifPresent(remarks::add);
        unfinished(plans).ifPresent(remarks::add);
        if (plans.size() < members.size()) {
            remarks.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("placement.save.sample", plans.size(), members.size()),
                            Phrase.of("placement.save.sample.detail")));
        }
        return remarks;
    }

    /// Returns an evacuation plan's warnings about failures of the placement scriptlet.
    static List<Remark> failures(EvacuationForecast plan) {
        return plan.cautions().stream()
                .filter(Caution.ScriptletFailure.class::isInstance)
                .flatMap(caution -> CautionTexts.remark(plan.member(), caution).stream())
                .toList();
    }

    private static Optional<Remark> failing(List<EvacuationForecast> plans) {
        var failing = plans.stream().filter(plan -> !failures(plan).isEmpty()).toList();
        var names = failing.stream().map(EvacuationForecast::member).toList();
        boolean certain =
                failing.stream()
                        .flatMap(plan -> plan.cautions().stream())
                        .noneMatch(one ->
                                one instanceof Caution.ScriptletFailure it
                                        && it.doubt().isPresent());
        return failing.stream()
                .findFirst()
                .map(first ->
                        new Remark(
                                Tone.DANGER,
                                Phrase.of(
                                        certain ? "placement.save.fails" : "placement.save.mayFail",
                                        Phrase.firstOf(names, NAMED, ", ")),
                                failures(first).getFirst().headline()));
    }

    private static Optional<Remark> creation(ClusterImage image, ScriptletSetup setup) {
        var occasion = new TrialCase(TrialCase.Kind.NEW_CONTAINER, Project.DEFAULT);
        return Placements.of(image, occasion, setup).stream()
                .flatMap(one -> one.prediction().scriptlet().stream())
                .filter(ScriptletVerdict::mayFail)
                .findFirst()
                .map(verdict ->
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of(
                                        verdict.doubt().isEmpty()
                                                ? "placement.save.newFails"
                                                : "placement.save.newMayFail"),
                                ScriptletTexts.of(verdict.result())));
    }

    private static Optional<Remark> unfinished(List<EvacuationForecast> plans) {
        return plans.stream()
                .flatMap(plan -> plan.instances().stream())
                .flatMap(one -> one.scriptlet().stream())
                .filter(verdict ->
                        verdict.result() instanceof ScriptletResult.Unknown
                                || verdict.doubt().equals(Optional.of(Uncertainty.HEAVY)))
                .flatMap(verdict -> verdict.doubt().stream())
                .findFirst()
                .map(doubt ->
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("placement.save.unknown"),
                                ScriptletTexts.explained(doubt)));
    }
}
