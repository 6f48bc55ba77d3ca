package dev.pileus.model.instances;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Deletes instances with their snapshots and dependent volumes. Running instances are stopped
/// first.
public record InstanceDeletion(List<Doomed> instances, StockCommands commands) implements StepPlan {
    public InstanceDeletion {
        instances = List.copyOf(instances);
    }

    /// An instance to delete.
    ///
    /// @param up whether it has to be stopped first
    /// @param isProtected whether `security.protection.delete` is on, so that the server refuses
    /// @param volumes its dependent volumes as `POOL/NAME`
    public record Doomed(InstanceKey key, boolean up, boolean isProtected, List<String> volumes) {
        public Doomed {
            volumes = List.copyOf(volumes);
        }

        public static Doomed of(Instance instance) {
            return new Doomed(
                    InstanceKey.of(instance),
                    instance.isUp(),
                    Flags.isOn(instance.setting("security.protection.delete")),
                    DependentVolumes.of(instance));
        }
    }

    /// Returns a plan that omits instances already deleted, unless all are.
    public static InstanceDeletion of(
            ClusterImage image, List<InstanceKey> instances, StockCommands commands) {
        var left =
                instances.stream()
                        .flatMap(key -> image.instance(key).stream())
                        .map(Doomed::of)
                        .toList();
        return new InstanceDeletion(
                left.isEmpty()
                        ? instances.stream()
                                .map(key -> new Doomed(key, false, false, List.of()))
                                .toList()
                        : left,
                commands);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<Effect>();
        for (var instance : instances) {
            effects.add(
                    Effect.deleted(Affected.of(instance.key())).destroying(instance.key(), image));
            effects.addAll(lostVolumes(instance));
        }
        return effects;
    }

    private static List<Effect> lostVolumes(Doomed instance) {
        var volumes = instance.volumes();
        var caution =
                Remark.danger(
                        "instances.delete.dependent",
                        instance.key().title(),
                        String.join(", ", volumes),
                        volumes.size());
        return volumes.stream()
                .map(Affected.Type.VOLUME::named)
                .map(volume -> Effect.deleted(volume).withGrounds(List.of(caution)))
                .toList();
    }

    @Override
    public List<Remark> obstacles() {
        var kept =
                instances.stream()
                        .filter(Doomed::isProtected)
                        .map(instance -> instance.key().title())
                        .collect(Collectors.joining(", "));
        return kept.isEmpty()
                ? List.of()
                : List.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("instances.delete.protected", kept),
                                Phrase.of("instances.delete.protected.detail")));
    }

    private boolean stopsAny() {
        return instances.stream().anyMatch(Doomed::up);
    }

    @Override
    public String key() {
        return "instances.delete.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(instances.getFirst().key().title(), instances.size());
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return stopsAny() ? Optional.of(Phrase.of("instances.delete.running")) : Optional.empty();
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Step> steps() {
        return instances.stream()
                .map(instance ->
                        new Step(
                                instance.key().title(),
                                text("run"),
                                instance.up()
                                        ? Phrase.of("instances.delete.stops")
                                        : Phrase.verbatim(""),
                                commands.of(
                                        "delete",
                                        instance.key().name(),
                                        instance.key().project(),
                                        instance.up() ? new String[] {"--force"} : new String[0]),
                                new Delete(instance)))
                .toList();
    }

    private record Delete(Doomed instance) implements Task, Expecting {
        private static final Duration TIMEOUT = Duration.ofMinutes(10);

        @Override
        public void run(StepContext context) {
            var key = instance.key();
            try {
                boolean wasUp = stop(context, key);
                if (context.isStopped()) {
                    var words = Phrase.of("plan.stopped");
                    throw wasUp
                            ? new FailedException(
                                    Phrase.of("instances.delete.leftStopped", key.title()), words)
                            : new FailedException(words);
                }
                context.finish(
                        context.server().instances().delete(key.project(), key.name()), TIMEOUT);
            } catch (ClientException refusal) {
                // Ignores 404: stopping an ephemeral instance deletes it.
                if (!refusal.isNotFound()) {
                    throw refusal;
                }
            }
        }

        /// Force-stops the instance if needed. Reloads it first, since it may have stopped or
        /// started after the plan was made.
        ///
        /// @return whether this call stopped it
        private boolean stop(StepContext context, InstanceKey key) {
            var present = context.server().instances().get(key.project(), key.name()).value();
            DependentVolumes.requireShown(present, instance.volumes());
            var now = Doomed.of(present);
            // Stops only if the confirmed plan included the stop. An instance that started later
            // keeps running, and the server refuses the deletion.
            if (!now.up() || !instance.up() || now.isProtected() || context.isStopped()) {
                return false;
            }
            InstanceStop.force(context, key);
            return true;
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.instance(instance.key()).isGone());
        }
    }
}
