package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.maintenance.ReleasedForecasts;
import dev.pileus.model.forecast.maintenance.RestorePlan;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.MemberEdit;
import dev.pileus.model.members.MemberMaintenance;
import dev.pileus.model.members.MemberRemoval;
import java.util.List;

/// A change of cluster members.
public sealed interface MemberRequest extends ChangeRequest {
    @Override
    default boolean needsAdministrator() {
        return true;
    }

    /// Moves or stops the instances of a member and puts it into maintenance.
    @JsonTypeName("member.evacuate")
    record Evacuate(String member, EvacuationMode mode) implements MemberRequest {
        @Override
        public Entity subject() {
            return new Entity.Member(member);
        }

        @Override
        public MaintenancePlan draft(ClusterImage image, PlanningContext context) {
            var plan = MemberMaintenance.evacuation(image, member, mode, context.commands(image));
            return new MaintenancePlan(
                    ReleasedForecasts.encode(plan.forecast()), plan.commands(), "", plan.ceph());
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
        public MaintenancePlan draft(ClusterImage image, PlanningContext context) {
            return new MaintenancePlan(
                    RestorePlan.of(image, member, mode, context.remote()),
                    context.commands(image),
                    domain);
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// Removes a member from the cluster. The plan warns if the planning context lacks the volumes,
    /// and is blocked if the member is part of Ceph and the context lacks Ceph's removal check.
    @JsonTypeName("member.remove")
    record Remove(String member) implements MemberRequest {
        @Override
        public Entity subject() {
            return new Entity.Member(member);
        }

        @Override
        public MemberRemoval draft(ClusterImage image, PlanningContext context) {
            return MemberRemoval.of(
                    image, member, context.volumes(), context.commands(image), context.ceph());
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
        public MemberEdit draft(ClusterImage image, PlanningContext context) {
            return MemberEdit.of(image, changes, context.commands(image));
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
        public MemberEdit draft(ClusterImage image, PlanningContext context) {
            return MemberEdit.toDomain(image, members, domain, context.commands(image));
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
        public MemberEdit draft(ClusterImage image, PlanningContext context) {
            return MemberEdit.toGroup(image, members, group, left, context.commands(image));
        }
    }
}
