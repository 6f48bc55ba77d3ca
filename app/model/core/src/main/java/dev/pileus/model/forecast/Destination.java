package dev.pileus.model.forecast;

import java.util.List;

/// Where an instance is after the evacuation.
public sealed interface Destination {
    /// Returns the destination for an instance that the placement scriptlet places in a way that
    /// cannot be predicted.
    static Destination unknownScripted() {
        return new NotPredictable(Cause.PLACEMENT_SCRIPTLET);
    }

    /// Returns the members that the instance is expected on, the likeliest first; empty if it stays
    /// or its target is unknown.
    default List<String> targets() {
        return switch (this) {
            case MovesTo(var member) -> List.of(member);
            case Probably(var member) -> List.of(member);
            case OneOf(var members) -> members;
            case StaysHere(),
                    Deleted(),
                    NoMemberFits _,
                    NotReached(),
                    NotPredictable _,
                    ScriptletFails() ->
                    List.of();
        };
    }

    record MovesTo(String member) implements Destination {}

    /// The placement scriptlet chooses this member in the simulation, but may choose another when
    /// the server runs it.
    record Probably(String member) implements Destination {}

    /// The placement scriptlet fails for the instance, which fails the request.
    record ScriptletFails() implements Destination {}

    /// The target is one of several members; the server's choice cannot be predicted.
    ///
    /// @param members at least two, in the server's order
    record OneOf(List<String> members) implements Destination {
        public OneOf {
            members = List.copyOf(members);
        }
    }

    /// The instance stays on the evacuated member.
    record StaysHere() implements Destination {}

    /// The instance is ephemeral and is deleted when it stops.
    record Deleted() implements Destination {}

    /// The instance should migrate, but no member is eligible.
    ///
    /// @param misfits why each other member is not, in the server's order; empty if there is no
    ///   other member
    record NoMemberFits(List<Misfit> misfits) implements Destination {
        public NoMemberFits {
            misfits = List.copyOf(misfits);
        }
    }

    /// The evacuation fails before the server reaches this instance.
    record NotReached() implements Destination {}

    record NotPredictable(Cause cause) implements Destination {}

    /// Why another member cannot take the instance.
    ///
    /// @param detail the required cluster group or architecture, otherwise empty
    record Misfit(String member, Obstruction obstruction, String detail) {}

    /// Why a member is not eligible as a target.
    enum Obstruction {
        OFFLINE,
        /// The member is evacuated, evacuating or restoring.
        IN_MAINTENANCE,
        /// The member has been upgraded, and serves no requests until the other members are
        /// upgraded too.
        UPGRADING,
        /// `scheduler.instance=manual`: accepts only instances that target it by name.
        MANUAL_ONLY,
        /// `scheduler.instance=group`: accepts only instances that target one of its cluster
        /// groups.
        GROUP_ONLY,
        /// The member is not in the cluster group that the instance targets, or in none that its
        /// project may use.
        OUTSIDE_GROUP,
        /// LXD's `placement.group` excludes the member.
        PLACEMENT_GROUP,
        ARCHITECTURE
    }

    /// Why the target cannot be predicted.
    enum Cause {
        /// `instances.placement.scriptlet` is set, and the console's simulation of it gives no
        /// result.
        PLACEMENT_SCRIPTLET,
        /// The instance has LXD's `placement.group` key, and its rule is not known or has a tie.
        PLACEMENT_GROUP,
        /// The instance has a disk on a pool that is not known to be either shared or local.
        POOL_KIND
    }
}
