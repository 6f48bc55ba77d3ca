package dev.pileus.model.members;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.OmittedIfEmpty;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.members.maintenance.CarriedVolumeSizes;
import dev.pileus.model.members.maintenance.DisplacedInstances;
import dev.pileus.model.members.maintenance.VolumeNamesakes;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A change of cluster members.
public sealed interface MemberRequest extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject())
                .on(subject().all().stream().map(Subject::name).toList());
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Returns the evacuation of one member, or that of several in one plan.
    static MemberRequest evacuation(
            List<String> members, EvacuationMode mode, List<InstanceKey> staying) {
        return members.size() == 1
                ? new Evacuate(members.getFirst(), mode, staying)
                : new EvacuateSeveral(members, mode, staying);
    }

    /// Returns the restore of one member, or that of several in one plan.
    static MemberRequest restore(List<String> members, RestoreMode mode) {
        return members.size() == 1
                ? new Restore(members.getFirst(), mode, "")
                : new RestoreSeveral(members, mode);
    }

    /// Moves or stops the instances of a member and puts it into maintenance.
    ///
    /// @param staying instances that stay stopped, so that their local volumes are not copied
    @JsonTypeName("member.evacuate")
    record Evacuate(String member, EvacuationMode mode, @OmittedIfEmpty List<InstanceKey> staying)
            implements MemberRequest {
        public Evacuate {
            staying = List.copyOf(staying);
        }

        public Evacuate(String member, EvacuationMode mode) {
            this(member, mode, List.of());
        }

        @Override
        public Entity subject() {
            return new Entity.Member(member);
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return new EvacuateSeveral(List.of(member), mode, staying).needs(image);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return draft(facts.at(ReplicaReadiness.inform(facts)), this::leaving);
        }

        /// Computes the plan from facts whose image knows the readiness of the replicas.
        ///
        /// @param leaving gives the request that also leaves an instance stopped
        PlannedChange draft(PlanFacts facts, Function<InstanceKey, PlanRequest> leaving) {
            var image = facts.image();
            var forecast = EvacuationForecast.of(image, member, mode, facts.remote(), staying);
            var notes = new ArrayList<>(CarriedVolumeSizes.effects(facts, forecast, leaving));
            notes.addAll(VolumeNamesakes.effects(image, forecast));
            var plan = MaintenancePlan.evacuation(image, forecast, facts.commands(), notes);
            return cannotStay(image)
                    .map(reason -> RefusedPlan.of(plan, reason))
                    .orElseGet(() -> plan.orRefused(image));
        }

        /// Refuses to leave an instance that the server's own evacuation would move. Ignores one
        /// that has left the member since the request, so that a remainder can still be planned.
        private Optional<Remark> cannotStay(ClusterImage image) {
            var actions = new ActionRule(image);
            var moved =
                    image.instancesOn(member).stream()
                            .filter(instance -> staying.contains(InstanceKey.of(instance)))
                            .filter(instance -> actions.decide(instance, mode).action().moves())
                            .map(InstanceKey::of)
                            .toList();
            if (moved.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(
                                    "move.cannotStay",
                                    InstanceTexts.names(moved),
                                    moved.size(),
                                    member),
                            mode == EvacuationMode.AUTOMATIC
                                    ? Phrase.of("move.cannotStay.key")
                                    : Phrase.of("move.cannotStay.mode", mode.word())));
        }

        private Evacuate leaving(InstanceKey instance) {
            return new Evacuate(
                    member, mode, Stream.concat(staying.stream(), Stream.of(instance)).toList());
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Evacuates members one after the other, and sends no instance to any of them. Skips those
    /// that are evacuated already.
    @JsonTypeName("member.evacuate-several")
    record EvacuateSeveral(
            List<String> members, EvacuationMode mode, @OmittedIfEmpty List<InstanceKey> staying)
            implements MemberRequest {
        public EvacuateSeveral {
            members = JointPlanner.distinct(members);
            staying = List.copyOf(staying);
        }

        @Override
        public Entity subject() {
            return Entity.ofMembers(members);
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            var needs = new ArrayList<Need<?>>();
            if (Quorum.of(image).holds()) {
                var leaving = members.stream().map(image::instancesOn).flatMap(List::stream);
                needs.addAll(ReplicaReadiness.of(leaving));
                members.forEach(name -> CarriedVolumeSizes.of(image, name).ifPresent(needs::add));
            }
            return needs;
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return JointPlanner.evacuation(this, facts);
        }

        EvacuateSeveral leaving(InstanceKey instance) {
            return new EvacuateSeveral(
                    members, mode, Stream.concat(staying.stream(), Stream.of(instance)).toList());
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Restores members one after the other. Skips those that are back already.
    @JsonTypeName("member.restore-several")
    record RestoreSeveral(List<String> members, RestoreMode mode) implements MemberRequest {
        public RestoreSeveral {
            members = JointPlanner.distinct(members);
        }

        @Override
        public Entity subject() {
            return Entity.ofMembers(members);
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            if (!Quorum.of(image).holds()) {
                return List.of();
            }
            return ReplicaReadiness.of(
                    members.stream()
                            .map(member -> DisplacedInstances.running(image.instances(), member))
                            .flatMap(List::stream)
                            .flatMap(key -> image.instance(key).stream()));
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return JointPlanner.restore(this, facts);
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Ends the maintenance of a member.
    ///
    /// @param domain its new failure domain; empty to keep the current one
    @JsonTypeName("member.restore")
    record Restore(String member, RestoreMode mode, String domain) implements MemberRequest {
        @Override
        public Entity subject() {
            return new Entity.Member(member);
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return new RestoreSeveral(List.of(member), mode).needs(image);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var image = ReplicaReadiness.inform(facts);
            return MaintenancePlan.restore(image, member, mode, domain, facts.commands())
                    .orRefused(image);
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Removes a member from the cluster. The plan warns if the volumes are not known, and is
    /// blocked if the member is part of Ceph and Ceph was not asked.
    @JsonTypeName("member.remove")
    record Remove(String member) implements MemberRequest {
        @Override
        public Entity subject() {
            return new Entity.Member(member);
        }

        /// Reads nothing without a quorum, since asking would only hang.
        @Override
        public List<Need<?>> needs(ClusterImage image) {
            var needs = new ArrayList<Need<?>>();
            if (Quorum.of(image).holds()) {
                needs.add(new CephRemovalCheck(member));
                needs.add(new VolumeListing.All());
                needs.addAll(ReplicaReadiness.of(image.instancesOn(member).stream()));
            }
            return needs;
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADMINISTER, subject()).removing(member);
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            var image = ReplicaReadiness.inform(facts);
            var volumes = facts.find(new VolumeListing.All()).orElse(Optional.empty());
            var ceph =
                    facts.find(new CephRemovalCheck(member)).orElseGet(CephRemovalPlan.None::new);
            return RemovalPlan.of(image, member, volumes, facts.commands(), ceph);
        }

        /// Returns the removal as if the member had no custom volumes, for the preview of a drag.
        public RemovalPlan preview(PlanFacts facts) {
            return RemovalPlan.of(
                    facts.image(),
                    member,
                    Optional.of(Map.of()),
                    facts.commands(),
                    new CephRemovalPlan.None());
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Changes members' properties and settings; only the differences are applied.
    ///
    /// @param changes at least one
    @JsonTypeName("member.edit")
    record Edit(List<MemberEdit.Change> changes) implements MemberRequest {
        public Edit {
            changes = List.copyOf(changes);
        }

        @Override
        public Entity subject() {
            return Entity.ofMembers(changes.stream().map(MemberEdit.Change::member).toList());
        }

        @Override
        public MemberEdit draft(PlanFacts facts) {
            return MemberEdit.of(facts.image(), changes, facts.commands());
        }
    }

    /// Puts members into a failure domain.
    @JsonTypeName("member.set-domain")
    record SetDomain(List<String> members, String domain) implements MemberRequest {
        public SetDomain {
            members = List.copyOf(members);
        }

        @Override
        public Entity subject() {
            return Entity.ofMembers(members);
        }

        @Override
        public MemberEdit draft(PlanFacts facts) {
            return MemberEdit.toDomain(facts.image(), members, domain, facts.commands());
        }
    }

    /// Adds members to a group.
    ///
    /// @param left the group to remove them from; empty for none
    @JsonTypeName("member.add-to-group")
    record AddToGroup(List<String> members, String group, String left) implements MemberRequest {
        public AddToGroup {
            members = List.copyOf(members);
        }

        @Override
        public Entity subject() {
            return Entity.ofMembers(members);
        }

        @Override
        public MemberEdit draft(PlanFacts facts) {
            return MemberEdit.toGroup(facts.image(), members, group, left, facts.commands());
        }
    }
}
