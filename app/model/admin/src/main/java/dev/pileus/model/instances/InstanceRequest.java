package dev.pileus.model.instances;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Instance;
import dev.pileus.api.NewInstance;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.LaterSnapshots;
import dev.pileus.model.definitions.Rollback;
import dev.pileus.model.definitions.SnapshotTime;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.instances.move.ReplicaReadiness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A change of instances. A list of instances has at least one.
public sealed interface InstanceRequest extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject())
                    .and(starts ? Right.POWER : Right.NONE, subject())
                    .on(target);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var plan = creation(facts).cautioned(facts.image());
            return new InstanceRefusals(facts.image())
                    .ofDisk(target, instance.devices())
                    .map(reason -> RefusedPlan.of(plan, reason))
                    .orElse(plan);
        }

        /// Returns the creation without its checks, for the preview of a form.
        public InstanceCreation creation(PlanFacts facts) {
            var member = new ApartLaunch(facts.image(), project, instance).target(target);
            var wanted = Twins.ofCopy(instance, project, starts, facts.image());
            return new InstanceCreation(
                    project, wanted, member, starts, facts.commands(), List.of());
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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.POWER, subject());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var image = facts.image();
            var left =
                    instances.stream()
                            .filter(key -> image.instance(key).filter(this::isPending).isPresent())
                            .toList();
            var plan =
                    PowerChange.of(
                            power,
                            left.isEmpty() ? instances : left,
                            force,
                            image,
                            facts.commands());
            return new InstanceRefusals(image)
                    .ofPower(this)
                    .map(reason -> RefusedPlan.of(plan, reason))
                    .orElse(plan);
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

        private boolean isPending(Instance now) {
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
        public Footprint touches(PlanFacts facts) {
            var image = facts.image();
            return Footprint.of(Right.DELETE, subject())
                    .stopping(image.instancesOf(subject()), Instance::isUp)
                    .on(livingMembers(subject(), image));
        }

        @Override
        public InstanceDeletion draft(PlanFacts facts) {
            return InstanceDeletion.of(facts.image(), instances, facts.commands());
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
        public List<Need<?>> needs(ClusterImage image) {
            return Quorum.of(image).holds()
                    ? ReplicaReadiness.of(image.instancesOf(subject()).stream())
                    : List.of();
        }

        /// Needs no right to stop a virtual machine, which may migrate live.
        @Override
        public Footprint touches(PlanFacts facts) {
            var image = facts.image();
            return Footprint.of(Right.EDIT, subject())
                    .stopping(
                            image.instancesOf(subject()),
                            instance -> instance.isUp() && !instance.isVirtualMachine())
                    .on(member)
                    .on(livingMembers(subject(), image));
        }

        @Override
        public InstanceMove draft(PlanFacts facts) {
            return InstanceMove.of(
                    ReplicaReadiness.inform(facts), instances, member, facts.commands());
        }

        /// Returns the move as if every running replica were ready, for the preview of a drag.
        public InstanceMove preview(PlanFacts facts) {
            return InstanceMove.of(facts.image(), instances, member, facts.commands());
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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject()).onMembersOf(subject(), facts.image());
        }

        @Override
        public InstanceEdit draft(PlanFacts facts) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.RENAME,
                    List.of(instance),
                    name,
                    facts.image(),
                    facts.commands());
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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.SNAPSHOTS, subject()).onMembersOf(subject(), facts.image());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var plan =
                    InstanceEdit.of(
                            InstanceEdit.Kind.SNAPSHOT,
                            instances,
                            snapshot,
                            facts.image(),
                            facts.commands());
            return new InstanceRefusals(facts.image())
                    .ofDisks(subject())
                    .map(reason -> RefusedPlan.of(plan, reason))
                    .orElse(plan);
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
        public List<Need<?>> needs(ClusterImage image) {
            var needs = new ArrayList<Need<?>>();
            LaterSnapshots.of(instance, snapshot, image).ifPresent(needs::add);
            needs.add(SnapshotTime.of(instance, snapshot));
            return needs;
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject()).onMembersOf(subject(), facts.image());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var image = facts.image();
            var plan =
                    InstanceEdit.of(
                            InstanceEdit.Kind.REVERT,
                            List.of(instance),
                            snapshot,
                            image,
                            facts.commands());
            var refusal = new InstanceRefusals(image).ofDisks(subject());
            if (refusal.isPresent()) {
                return RefusedPlan.of(plan, refusal.get());
            }
            return LaterSnapshots.of(instance, snapshot, image)
                    .map(need -> plan.with(Rollback.of(need, facts)))
                    .orElse(plan);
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
        public List<Need<?>> needs(ClusterImage image) {
            return List.of(SnapshotTime.of(instance, snapshot));
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.SNAPSHOTS, subject());
        }

        @Override
        public InstanceEdit draft(PlanFacts facts) {
            return InstanceEdit.of(
                    InstanceEdit.Kind.FORGET,
                    List.of(instance),
                    snapshot,
                    facts.image(),
                    facts.commands());
        }
    }

    private static Entity entity(List<InstanceKey> instances) {
        return Entity.of(
                        instances.stream()
                                .<Entity>map(key -> new Entity.Instance(key.project(), key.name()))
                                .toList())
                .orElseThrow();
    }

    /// Returns the members of the subject's instances, except dead ones: a rescue does not involve
    /// them.
    private static List<String> livingMembers(Entity subject, ClusterImage image) {
        return image.instancesOf(subject).stream()
                .flatMap(instance -> image.member(instance.location()).stream())
                .filter(member -> !member.isSilent())
                .map(MemberImage::name)
                .toList();
    }
}
