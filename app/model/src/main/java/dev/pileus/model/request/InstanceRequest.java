package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Instance;
import dev.pileus.api.NewInstance;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.InstanceDeletion;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.instances.move.InstanceMove;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// A change of instances. A list of instances has at least one.
public sealed interface InstanceRequest extends ChangeRequest {
    /// Creates an instance from an image or as a copy.
    ///
    /// @param target a member, or `@GROUP`; empty for automatic placement, which keeps the rule of
    ///   `user.pileus.apart` where the plan may choose the member
    @JsonTypeName("instance.create")
    record Create(String project, NewInstance instance, String target, boolean starts)
            implements InstanceRequest {
        @Override
        public Entity subject() {
            return new Entity.Instance(project, instance.name());
        }

        @Override
        public InstanceCreation draft(ClusterImage image, PlanningContext context) {
            var member = new ApartLaunch(image, project, instance).target(target);
            var wanted = Twins.ofCopy(instance, project, starts, image);
            return new InstanceCreation(project, wanted, member, starts, context.commands(image));
        }
    }

    /// Starts, stops, restarts, freezes or unfreezes instances. The plan covers the instances that
    /// still need the change, or all if none does.
    ///
    /// @param lastStart a restart skips the instances that run and were started after this time
    @JsonTypeName("instance.change-power")
    record ChangePower(Power power, List<InstanceKey> instances, boolean force, Instant lastStart)
            implements InstanceRequest {
        public ChangePower {
            instances = List.copyOf(instances);
        }

        @Override
        public Entity subject() {
            return entity(instances);
        }

        @Override
        public PowerChange draft(ClusterImage image, PlanningContext context) {
            var left =
                    instances.stream()
                            .filter(key -> image.instance(key).filter(this::needs).isPresent())
                            .toList();
            return PowerChange.of(
                    power,
                    left.isEmpty() ? instances : left,
                    force,
                    image,
                    context.commands(image));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }

        /// Returns the state change request for the instances, with their latest start time so that
        /// a retry does not restart them twice.
        public static ChangePower of(Power power, List<Instance> instances, boolean force) {
            return new ChangePower(
                    power,
                    instances.stream().map(InstanceKey::of).toList(),
                    force,
                    instances.stream()
                            .map(Instance::lastUsedAt)
                            .max(Comparator.naturalOrder())
                            .orElseThrow());
        }

        public static ChangePower start(List<InstanceKey> instances) {
            return new ChangePower(Power.START, instances, false, Instant.EPOCH);
        }

        private boolean needs(Instance now) {
            return switch (power) {
                case RESTART -> !now.isRunning() || !now.lastUsedAt().isAfter(lastStart);
                case START -> !now.isUp();
                case STOP, FREEZE, UNFREEZE -> power.suits(now);
            };
        }
    }

    /// Deletes instances with their snapshots and dependent volumes.
    @JsonTypeName("instance.delete")
    record Delete(List<InstanceKey> instances) implements InstanceRequest {
        public Delete {
            instances = List.copyOf(instances);
        }

        @Override
        public Entity subject() {
            return entity(instances);
        }

        @Override
        public InstanceDeletion draft(ClusterImage image, PlanningContext context) {
            return InstanceDeletion.of(image, instances, context.commands(image));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Moves instances to a member.
    @JsonTypeName("instance.move")
    record Move(List<InstanceKey> instances, String member) implements InstanceRequest {
        public Move {
            instances = List.copyOf(instances);
        }

        @Override
        public Entity subject() {
            return entity(instances);
        }

        @Override
        public InstanceMove draft(ClusterImage image, PlanningContext context) {
            return InstanceMove.of(image, instances, member, context.commands(image));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Renames a stopped instance.
    @JsonTypeName("instance.rename")
    record Rename(InstanceKey instance, String name) implements InstanceRequest {
        @Override
        public Entity subject() {
            return entity(List.of(instance));
        }

        @Override
        public InstanceEdit draft(ClusterImage image, PlanningContext context) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.RENAME,
                    List.of(instance),
                    name,
                    image,
                    context.commands(image));
        }
    }

    /// Takes a snapshot of the same name of each instance.
    @JsonTypeName("instance.snapshot")
    record Snapshot(List<InstanceKey> instances, String snapshot) implements InstanceRequest {
        public Snapshot {
            instances = List.copyOf(instances);
        }

        @Override
        public Entity subject() {
            return entity(instances);
        }

        @Override
        public InstanceEdit draft(ClusterImage image, PlanningContext context) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.SNAPSHOT,
                    instances,
                    snapshot,
                    image,
                    context.commands(image));
        }
    }

    /// Restores a snapshot.
    @JsonTypeName("instance.revert")
    record Revert(InstanceKey instance, String snapshot) implements InstanceRequest {
        @Override
        public Entity subject() {
            return entity(List.of(instance));
        }

        @Override
        public InstanceEdit draft(ClusterImage image, PlanningContext context) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.REVERT,
                    List.of(instance),
                    snapshot,
                    image,
                    context.commands(image));
        }
    }

    /// Deletes a snapshot.
    @JsonTypeName("instance.delete-snapshot")
    record DeleteSnapshot(InstanceKey instance, String snapshot) implements InstanceRequest {
        @Override
        public Entity subject() {
            return entity(List.of(instance));
        }

        @Override
        public InstanceEdit draft(ClusterImage image, PlanningContext context) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.FORGET,
                    List.of(instance),
                    snapshot,
                    image,
                    context.commands(image));
        }
    }

    private static Entity entity(List<InstanceKey> instances) {
        return Entity.of(
                        instances.stream()
                                .<Entity>map(key -> new Entity.Instance(key.project(), key.name()))
                                .toList())
                .orElseThrow();
    }
}
