package dev.pileus.model.instances;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.Rollback;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.SnapshotCopy;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Renames an instance, or creates, restores or deletes a snapshot. With several instances, each
/// gets a snapshot of the same name.
///
/// @param name the new instance name, or the snapshot name
/// @param volumes the dependent volumes that are restored or lose a snapshot too, as `POOL/NAME`
/// @param rollback present if a restore is on a pool that must delete later snapshots for it
public record InstanceEdit(
        Kind kind,
        List<InstanceKey> instances,
        String name,
        List<String> volumes,
        StockCommands commands,
        Optional<Rollback> rollback)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    public InstanceEdit {
        instances = List.copyOf(instances);
        volumes = List.copyOf(volumes);
    }

    public static InstanceEdit of(
            Kind kind,
            List<InstanceKey> instances,
            String name,
            ClusterImage image,
            StockCommands commands) {
        var volumes =
                instances.stream()
                        .filter(_ -> kind.losesData())
                        .flatMap(key -> image.instance(key).stream())
                        .flatMap(instance -> DependentVolumes.of(instance).stream())
                        .toList();
        return new InstanceEdit(kind, instances, name, volumes, commands, Optional.empty());
    }

    public enum Kind {
        RENAME,
        SNAPSHOT,
        REVERT,
        FORGET;

        /// Returns the prefix of the message keys.
        public String key() {
            return "instances." + name().toLowerCase(Locale.ROOT) + ".";
        }

        /// Returns the title of the form that asks for the new instance name or the snapshot name.
        public Phrase title(List<InstanceKey> instances, String name) {
            return Phrase.of(key() + "title", titles(instances), name);
        }

        /// Returns whether the edit loses data: restoring a snapshot, which discards later changes,
        /// or deleting a snapshot.
        private boolean losesData() {
            return this == REVERT || this == FORGET;
        }
    }

    private static Phrase titles(List<InstanceKey> instances) {
        return Phrase.firstOf(instances.stream().map(InstanceKey::title).toList(), 3, ", ");
    }

    /// Returns this restore with the later snapshots that are in its way.
    public InstanceEdit with(Rollback later) {
        return new InstanceEdit(kind, instances, name, volumes, commands, Optional.of(later));
    }

    @Override
    public String key() {
        return kind.key();
    }

    @Override
    public List<Object> arguments() {
        return List.of(titles(instances), name);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        if (!kind.losesData()) {
            return List.of();
        }
        var effects = new ArrayList<Effect>();
        rollback.ifPresent(later -> effects.addAll(later.effects(note -> offerCopy(note, later))));
        for (var key : instances) {
            effects.add(loss(Affected.of(key)).destroying(key, image));
            if (kind == Kind.REVERT && image.instance(key).filter(Instance::isUp).isPresent()) {
                effects.add(Effect.restarts(Affected.of(key)));
            }
        }
        volumes.forEach(volume -> effects.add(loss(Affected.Type.VOLUME.named(volume))));
        return effects;
    }

    private Effect loss(Affected owner) {
        var loss =
                kind == Kind.REVERT
                        ? Effect.reverted(owner)
                        : Effect.deleted(Affected.snapshot(owner.name(), name));
        var caution =
                Remark.danger(
                        key() + "dependent", name, String.join(", ", volumes), volumes.size());
        return volumes.isEmpty() ? loss : loss.withGrounds(List.of(caution));
    }

    private Effect offerCopy(Effect note, Rollback rollback) {
        var member = rollback.need().volume().location();
        var copy = new SnapshotCopy(name, rollback.copyName(), member, rollback.later().devices());
        return note.withRemedy(
                Phrase.of("instances.later.copy.instance"),
                new CopyRequest.FromSnapshot(instances.getFirst(), copy, false));
    }

    @Override
    public String effectHead() {
        return "instances.name";
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Step> steps() {
        var action = text("run");
        return instances.stream()
                .map(instance ->
                        new Step(
                                instance.title(),
                                action,
                                Phrase.verbatim(name),
                                command(instance),
                                new Edit(kind, instance, name, volumes)))
                .toList();
    }

    @Override
    public List<Remark> obstacles() {
        return rollback.map(Rollback::obstacles).orElse(List.of());
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return rollback.flatMap(Rollback::acknowledgement);
    }

    @Override
    public List<String> identities() {
        return rollback.map(Rollback::identities).orElse(List.of());
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return rollback.flatMap(later -> later.recheck(this, context, progress))
                .orElseGet(() -> StepPlan.super.run(context, progress));
    }

    /// Returns the equivalent stock command. LXD and Incus name the snapshot commands differently.
    private String command(InstanceKey instance) {
        boolean lxd = commands.isLxc();
        return switch (kind) {
            case RENAME ->
                    commands.of("move", instance.name(), instance.project(), commands.named(name));
            case SNAPSHOT -> of(instance, lxd ? "snapshot" : "snapshot create", name);
            case REVERT -> of(instance, lxd ? "restore" : "snapshot restore", name);
            case FORGET ->
                    lxd
                            ? commands.of(
                                    "delete", instance.name() + "/" + name, instance.project())
                            : of(instance, "snapshot delete", name);
        };
    }

    private String of(InstanceKey instance, String verbs, String snapshot) {
        return commands.command(verbs)
                .arguments(commands.named(instance.name()), snapshot)
                .project(instance.project())
                .line();
    }

    private record Edit(Kind kind, InstanceKey instance, String name, List<String> volumes)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var calls = context.server().instances();
            var project = instance.project();
            var before = Optional.<Instance>empty();
            var accepted =
                    switch (kind) {
                        case RENAME -> calls.rename(project, instance.name(), name);
                        case SNAPSHOT ->
                                calls.snapshot(
                                        project,
                                        instance.name(),
                                        new NewSnapshot(name, false, null));
                        case REVERT -> {
                            var present = calls.get(project, instance.name());
                            DependentVolumes.requireShown(present.value(), volumes);
                            before = Optional.of(present.value());
                            var now = present.value().writable();
                            yield calls.update(
                                    project,
                                    instance.name(),
                                    new InstanceUpdate(
                                            now.architecture(),
                                            now.config(),
                                            now.devices(),
                                            now.ephemeral(),
                                            now.profiles(),
                                            now.stateful(),
                                            now.description(),
                                            name),
                                    "");
                        }
                        case FORGET -> {
                            DependentVolumes.requireShown(
                                    calls.get(project, instance.name()).value(), volumes);
                            yield calls.deleteSnapshot(project, instance.name(), name);
                        }
                    };
            context.finish(accepted, TIMEOUT);
            before.ifPresent(old -> PlacementKeys.afterSnapshot(context, old));
        }

        @Override
        public List<Postcondition> postconditions() {
            var snapshot =
                    StoredObjects.ifPresent(
                            Phrase.verbatim(instance.title() + "/" + name),
                            now -> snapshot(now).isPresent());
            var stored = StoredObjects.instance(instance);
            return switch (kind) {
                case RENAME ->
                        List.of(
                                StoredObjects.instance(new InstanceKey(instance.project(), name))
                                        .exists());
                case SNAPSHOT -> List.of(snapshot.exists());
                case REVERT ->
                        List.of(
                                new Stored.WithBaseline(
                                        stored.exists(),
                                        before -> stored.has(restoredKeys(before))),
                                new Stored.WithBaseline(
                                        stored.exists(),
                                        before ->
                                                runs(before)
                                                        ? ExpectedInstance.running(instance, false)
                                                        : stored.exists()));
                case FORGET -> List.of(snapshot.isGone());
            };
        }

        private boolean runs(Reading now) {
            return now.server()
                    .instances()
                    .get(instance.project(), instance.name())
                    .value()
                    .isRunning();
        }

        private Optional<InstanceSnapshot> snapshot(Reading now) {
            return now.server().instances().snapshots(instance.project(), instance.name()).stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst();
        }

        private Map<String, String> restoredKeys(Reading before) {
            var keys =
                    new HashMap<>(snapshot(before).map(InstanceSnapshot::config).orElse(Map.of()));
            keys.keySet().removeIf(key -> key.startsWith("volatile."));
            return keys;
        }
    }
}
