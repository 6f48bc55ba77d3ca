package dev.pileus.model.resources.edits;

import dev.pileus.api.StatusCode;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The instances that a [SharedEdit] disrupts, grouped by the kind of disruption.
record EditDisruptions(List<SharedEdit.User> users) {
    private static final int NAMED = 6;

    EditDisruptions {
        users = List.copyOf(users);
    }

    List<Remark> cautions() {
        return disrupted().entrySet().stream()
                .map(one -> caution(one.getKey(), one.getValue()))
                .toList();
    }

    /// Returns the effects on the disrupted instances, and on the resources that rely on them.
    List<Effect> effects(SharedWrite<?, ?, ?> write, ClusterImage image) {
        var instances =
                users.stream()
                        .filter(SharedEdit.User::isDisrupted)
                        .map(SharedEdit.User::instance)
                        .collect(Collectors.toSet());
        if (instances.isEmpty()) {
            return List.of();
        }
        var before = write.before(image);
        var after = write.after(image);
        var effects = new ArrayList<Effect>();
        for (var kind : ResourceKinds.COLLECTIONS) {
            effects.addAll(
                    kind.effectsOfDisruption(write.subject(), before, after, instances, image));
        }
        effects.addAll(onInstances(image));
        return effects;
    }

    /// Returns an effect for each disrupted instance, which is a mere note for a stopped one.
    private List<Effect> onInstances(ClusterImage image) {
        var effects = new ArrayList<Effect>();
        for (var entry : disrupted().entrySet()) {
            var caution = caution(entry.getKey(), entry.getValue());
            var running =
                    entry.getValue().stream()
                            .flatMap(key -> image.instance(key).stream())
                            .filter(instance -> instance.statusCode() != StatusCode.STOPPED)
                            .map(InstanceKey::of)
                            .collect(Collectors.toCollection(LinkedHashSet::new));
            // The caution also counts stopped instances, and saved plans hold it in that form.
            var reason = caution(entry.getKey(), List.copyOf(running)).headline();
            running.stream()
                    .map(instance -> effect(entry.getKey().harm(), Affected.of(instance)))
                    .map(effect -> effect.because(reason).withGrounds(List.of(caution)))
                    .forEach(effects::add);
            if (!running.isEmpty()) {
                // The effects fold the caution, which alone would name the stopped instances.
                entry.getValue().stream()
                        .filter(instance -> !running.contains(instance))
                        .map(Affected::of)
                        .map(subject -> Effect.of(Effect.Kind.NOTE, subject, "effect.onStart"))
                        .map(effect -> effect.withGrounds(List.of(caution)))
                        .forEach(effects::add);
            }
        }
        return effects;
    }

    private static Effect effect(Impact.Harm harm, Affected instance) {
        var effect =
                harm == Impact.Harm.LIMITED
                        ? Effect.of(Effect.Kind.LESS_TRAFFIC, instance, "effect.limited")
                        : Effect.of(Effect.Kind.DOWN, instance, "effect.disrupted");
        return effect.certainIf(harm == Impact.Harm.CUT_OFF);
    }

    private Map<Impact, List<InstanceKey>> disrupted() {
        var disrupted = new LinkedHashMap<Impact, List<InstanceKey>>();
        for (var user : users) {
            for (var impact : user.impacts()) {
                if (impact.disrupts()) {
                    disrupted.computeIfAbsent(impact, _ -> new ArrayList<>()).add(user.instance());
                }
            }
        }
        return disrupted;
    }

    private static Remark caution(Impact impact, List<InstanceKey> instances) {
        return new Remark(
                Tone.CAUTION,
                Phrase.of("config.shared.disrupts", instances.size(), impact.text()),
                Phrase.firstOf(instances.stream().map(InstanceKey::title).toList(), NAMED, ", "));
    }
}
