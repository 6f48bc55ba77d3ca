package dev.pileus.model.planfile;

import dev.pileus.api.Instance;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.RollbackPlan;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.instances.InstanceDeletion;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.SnapshotCopy;
import dev.pileus.model.instances.move.RiskEffects;
import dev.pileus.model.instances.move.RsyncLosses;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The effects of the released plans for instances, custom volumes and their snapshots.
public final class InstanceEffects {
    private InstanceEffects() {}

    public static List<Effect> of(PowerChange plan, ClusterImage image) {
        var effects = new ArrayList<Effect>();
        for (var instance : plan.instances()) {
            var subject = Affected.of(instance);
            switch (plan.power()) {
                case STOP ->
                        effects.add(
                                plan.deleted().contains(instance.title())
                                        ? Effect.deleted(subject)
                                                .because(Phrase.of("instances.effect.ephemeral"))
                                        : Effect.stopped(subject));
                case FREEZE ->
                        effects.add(Effect.of(Kind.DOWN, subject, "instances.effect.frozen"));
                case RESTART -> effects.add(Effect.restarts(subject));
                case START, UNFREEZE -> {}
            }
        }
        if (plan.force()) {
            effects.replaceAll(effect ->
                    effect.kind() == Kind.DATA_LOST
                            ? effect
                            : effect.because(Phrase.of("instances.effect.forced")));
        }
        var failures = failedRestarts(plan, image);
        var failing = failures.stream().map(Effect::subject).collect(Collectors.toSet());
        effects.removeIf(effect -> failing.contains(effect.subject()));
        effects.addAll(failures);
        return effects;
    }

    /// Returns the outages of instances that their members will refuse to start again.
    private static List<Effect> failedRestarts(PowerChange plan, ClusterImage image) {
        if (plan.power() != PowerChange.Power.RESTART) {
            return List.of();
        }
        var instances =
                plan.instances().stream().flatMap(key -> image.instance(key).stream()).toList();
        var converter = new RiskEffects(Kind.DOWN, Set.of());
        return StartForecast.failedStarts(image, instances).stream()
                .flatMap(risk -> converter.of(risk).stream())
                .toList();
    }

    public static List<Effect> of(InstanceDeletion plan) {
        var effects = new ArrayList<Effect>();
        var grounds = plan.cautions();
        for (var instance : plan.instances()) {
            effects.add(Effect.deleted(Affected.of(instance.key())));
            for (var volume : instance.volumes()) {
                effects.add(
                        Effect.deleted(Affected.Type.VOLUME.named(volume)).withGrounds(grounds));
            }
        }
        return effects;
    }

    public static List<Effect> of(InstanceEdit plan, ClusterImage image) {
        var subjects =
                Stream.concat(
                        plan.instances().stream().map(Affected::of),
                        plan.volumes().stream().map(Affected.Type.VOLUME::named));
        var losses =
                switch (plan.kind()) {
                    case REVERT -> subjects.map(InstanceEffects::reverted);
                    case FORGET ->
                            subjects.map(subject ->
                                    Effect.deleted(snapshot(subject.name(), plan.name())));
                    case RENAME, SNAPSHOT -> Stream.<Effect>empty();
                };
        var restarts =
                plan.instances().stream()
                        .filter(key -> plan.kind() == InstanceEdit.Kind.REVERT && isUp(key, image))
                        .map(key -> Effect.restarts(Affected.of(key)));
        return Stream.concat(losses.map(loss -> loss.withGrounds(plan.cautions())), restarts)
                .toList();
    }

    public static List<Effect> of(VolumeChange plan, ClusterImage image) {
        var volume = Affected.of(DataIdentity.of(plan.pool(), plan.volume()));
        return switch (plan.kind()) {
            case DELETE -> List.of(Effect.deleted(volume));
            case REVERT -> List.of(reverted(volume));
            case FORGET -> List.of(Effect.deleted(snapshot(plan.volume().name(), plan.target())));
            case DETACH -> {
                var user = VolumeChange.instance(plan.target());
                var effect = Effect.of(Kind.DOWN, Affected.of(user), "effect.disrupted");
                yield isUp(user, image) ? List.of(effect.certainIf(false)) : List.of();
            }
            case MOVE -> RsyncLosses.ofVolume(image, plan.pool(), plan.volume()).stream().toList();
            case CREATE, ATTACH, RESIZE, SNAPSHOT, COPY -> List.of();
        };
    }

    public static List<Effect> of(RollbackPlan plan) {
        if (!plan.obstacles().isEmpty()) {
            return List.of(copyInstead(plan));
        }
        return plan.later().names().stream()
                .map(name -> Effect.deleted(snapshot(plan.need().volume().name(), name)))
                .map(effect -> effect.because(Phrase.of("instances.later.reason")))
                .toList();
    }

    private static Effect copyInstead(RollbackPlan plan) {
        var volume = plan.need().volume();
        var snapshot = plan.need().snapshot();
        var name = volume.name() + "-" + snapshot.replaceAll("[^A-Za-z0-9]", "");
        var note = Effect.of(Kind.NOTE, snapshot(volume.name(), snapshot), "instances.later.copy");
        if (plan.need().isCustom()) {
            var copy = new VolumeRequest.Copy(volume, volume.pool(), name, volume.location());
            return note.because(Phrase.of("instances.later.copy.then"))
                    .withRemedy(Phrase.of("instances.later.copy.volume"), copy);
        }
        var instance = new InstanceKey(volume.project(), volume.name());
        var copy = new SnapshotCopy(snapshot, name, volume.location(), plan.later().devices());
        return note.withRemedy(
                Phrase.of("instances.later.copy.instance"),
                new CopyRequest.FromSnapshot(instance, copy, false));
    }

    private static boolean isUp(InstanceKey key, ClusterImage image) {
        return image.instance(key).filter(Instance::isUp).isPresent();
    }

    private static Effect reverted(Affected subject) {
        return Effect.of(Kind.DATA_LOST, subject, "effect.reverted");
    }

    private static Affected snapshot(String owner, String name) {
        return Affected.Type.SNAPSHOT.named(owner + "/" + name);
    }
}
