package dev.pileus.model.members.maintenance;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Collects the instances that a run restarts, on their way to another member and on their way
/// back, and the containers whose files may change on the way.
public final class RunRestarts {
    /// The most members of a run whose evacuation is forecast. Each forecast reads all instances,
    /// so a preview of 1,000 members would take a minute.
    public static final int MOST_FORECASTS = 40;

    private static final int NAMED = 20;

    private final Set<String> twice = new TreeSet<>();
    private final Set<String> once = new TreeSet<>();
    private final Set<String> byRsync = new TreeSet<>();

    public void add(ClusterImage image, EvacuationForecast plan) {
        var prediction = new InstancePrediction(image);
        for (var one : plan.instances()) {
            var instance = image.instance(one.key()).orElseThrow();
            if (RsyncLosses.of(image, plan, one).isPresent()) {
                byRsync.add(one.key().title());
            }
            boolean moves =
                    one.running()
                            && one.action().moves()
                            && Set.of(
                                            UserImpact.RESTARTS,
                                            UserImpact.STAYS_UP,
                                            UserImpact.NOT_PREDICTABLE)
                                    .contains(one.meanwhile());
            var origin = Origins.of(instance);
            boolean out = !prediction.migratesLive(instance, plan.mode());
            // A restore ignores the evacuation's mode, and the instances of other members.
            boolean back =
                    (origin.isEmpty() || origin.equals(plan.member()))
                            && !prediction.migratesLive(instance, EvacuationMode.AUTOMATIC);
            if (moves && (out || back)) {
                (out && back ? twice : once).add(one.key().title());
            }
        }
    }

    /// Returns the effects of the whole run, given those of its evacuations.
    public List<Effect> effects(List<Effect> ofEvacuations) {
        var rsync = remark("plan.restarts.rsync", byRsync).toList();
        var effects = new ArrayList<Effect>();
        for (var effect : ofEvacuations) {
            if (effect.equals(RsyncLosses.of(effect.subject()))) {
                effects.add(
                        effect.withGrounds(
                                Stream.concat(rsync.stream(), effect.grounds().stream()).toList()));
            } else if (!effect.equals(Effect.restarts(effect.subject()))) {
                effects.add(
                        effect.kind() == Effect.Kind.DOWN_UNTIL_RESTORE
                                ? duringTurn(effect)
                                : effect);
            }
        }
        effects.addAll(restarts(twice, Phrase.of("plan.effect.why.twice")));
        effects.addAll(restarts(once, Phrase.verbatim("")));
        return effects;
    }

    private static Effect duringTurn(Effect effect) {
        return effect.because(Phrase.of("plan.effect.why.turn", effect.cause().reason()));
    }

    private static List<Effect> restarts(Set<String> names, Phrase reason) {
        return names.stream()
                .map(Affected.Type.INSTANCE::named)
                .map(subject -> Effect.restarts(subject).because(reason))
                .toList();
    }

    public List<Remark> remarks() {
        return Stream.concat(remark("plan.restarts.rsync", byRsync), restartRemarks().stream())
                .toList();
    }

    /// Returns the remarks that the lines of [#effects] repeat in full.
    public List<Remark> restartRemarks() {
        return Stream.concat(
                        remark("plan.restarts.twice", twice), remark("plan.restarts.once", once))
                .toList();
    }

    private static Stream<Remark> remark(String key, Set<String> names) {
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        Remark.caution(
                                key,
                                names.size(),
                                Phrase.firstOf(List.copyOf(names), NAMED, ", ")));
    }
}
