package dev.pileus.model.settings;

import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.settings.RoleLimitForecast.MemberForecast;
import dev.pileus.model.settings.RoleLimitForecast.Role;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Predicts how the leader assigns database roles under given voter and stand-by limits. Servers
/// pick among equal members in no fixed order, so a member's role is certain only where the counts
/// leave no choice.
final class RoleSimulation {

    /// The threshold of two rules. A cluster with fewer members has a single voter. Once this many
    /// members have the `control-plane` role, only they may hold a database role.
    private static final int THREE = 3;

    private final ClusterImage image;
    private final int maxVoters;
    private final int maxStandbys;
    private final boolean hasControlPlane;

    /// The number of members that answer and are eligible for a database role.
    private final int usable;

    private final int voters;
    private final int standbys;
    private final int silentVoters;
    private final int silentStandbys;

    /// The numbers of voters and stand-bys after the roles are reassigned.
    ///
    /// @param voters the voters that answer
    /// @param standbys the stand-bys that answer
    private record Counts(int voters, int standbys, int silentVoters, int silentStandbys) {}

    RoleSimulation(ClusterImage image, int maxVoters, int maxStandbys) {
        this.image = image;
        this.maxVoters = maxVoters;
        this.maxStandbys = maxStandbys;
        hasControlPlane = count(one -> has(one, MemberRole.CONTROL_PLANE)) >= THREE;
        usable = count(one -> one.answers() && isEligible(one));
        voters = count(one -> one.answers() && one.member().isVoter());
        standbys = count(one -> one.answers() && one.member().isStandby());
        silentVoters = count(one -> !one.answers() && one.member().isVoter());
        silentStandbys = count(one -> !one.answers() && one.member().isStandby());
    }

    RoleLimitForecast forecast() {
        var now = Quorum.of(image);
        if (!now.holds() || image.members().stream().anyMatch(this::isInFlux)) {
            var unknown = new Quorum(Quorum.State.UNKNOWN, 0, 0, 0);
            return new RoleLimitForecast(maxVoters, now, unknown, 0, List.of(), false);
        }
        var after = counts();
        var members =
                image.members().stream()
                        .map(one ->
                                new MemberForecast(
                                        one.name(),
                                        one.answers(),
                                        Role.of(one.member()),
                                        possible(one, after)))
                        .toList();
        return new RoleLimitForecast(
                maxVoters,
                now,
                Quorum.counted(after.voters(), after.voters() + after.silentVoters()),
                after.standbys(),
                members,
                after.voters() > maxVoters || after.standbys() > maxStandbys);
    }

    /// Returns whether a member prevents a forecast: its reachability is unknown, or it holds a
    /// database role for which it is not eligible.
    private boolean isInFlux(MemberImage member) {
        return member.answers()
                ? !isEligible(member) && Role.of(member.member()) != Role.SPARE
                : !member.isSilent();
    }

    private Counts counts() {
        if (image.capabilities().cluster().keepsVotersOdd()) {
            return withOddVoters();
        }
        boolean lacksRoles =
                voters < maxVoters || standbys < maxStandbys || silentVoters + silentStandbys > 0;
        boolean adjusts = lacksRoles || image.capabilities().cluster().demotesSurplusRoles();
        return adjusts && image.members().size() >= THREE
                ? filledInOrder()
                : new Counts(voters, standbys, silentVoters, silentStandbys);
    }

    /// Counts the roles as Incus and LXD assign them: voters first, then stand-bys. Unreachable
    /// voters keep their role until reachable members fill all voter places; unreachable stand-bys,
    /// until they also fill all stand-by places.
    private Counts filledInOrder() {
        int votersAfter = Math.min(maxVoters, usable);
        int standbysAfter = Math.min(maxStandbys, usable - votersAfter);
        boolean enoughVoters = votersAfter == maxVoters;
        return new Counts(
                votersAfter,
                standbysAfter,
                enoughVoters ? 0 : silentVoters,
                enoughVoters && standbysAfter == maxStandbys ? 0 : silentStandbys);
    }

    /// Counts the roles as the Pileus engine assigns them: it replaces unreachable voters, then
    /// takes the largest possible odd number of voters, dropping unreachable ones first.
    private Counts withOddVoters() {
        int unreplaced = Math.max(0, silentVoters - (usable - voters));
        int reachable = usable + unreplaced;
        int all = Math.min(maxVoters, reachable - (1 - reachable % 2));
        int votersAfter = Math.min(all, usable);
        int room = Math.min(maxStandbys, image.members().size() - all);
        int standbysAfter = Math.min(room, usable - votersAfter);
        return new Counts(
                votersAfter,
                standbysAfter,
                all - votersAfter,
                Math.min(silentStandbys, room - standbysAfter));
    }

    private Set<Role> possible(MemberImage member, Counts after) {
        var role = Role.of(member.member());
        if (!member.answers()) {
            return switch (role) {
                case VOTER -> chosen(after.silentVoters(), silentVoters, role, Set.of(Role.SPARE));
                case STANDBY ->
                        chosen(after.silentStandbys(), silentStandbys, role, Set.of(Role.SPARE));
                case SPARE -> Set.of(role);
            };
        }
        if (!isEligible(member) || member.member().isLeader()) {
            return Set.of(role);
        }
        var rest = withoutVote(role, after);
        return role == Role.VOTER
                ? chosen(after.voters(), voters, Role.VOTER, rest)
                : chosen(after.voters() - voters, usable - voters, Role.VOTER, rest);
    }

    private Set<Role> withoutVote(Role role, Counts after) {
        var spare = Set.of(Role.SPARE);
        int others = usable - after.voters();
        if (after.voters() != voters) {
            return chosen(after.standbys(), others, Role.STANDBY, spare);
        }
        return role == Role.STANDBY
                ? chosen(after.standbys(), standbys, Role.STANDBY, spare)
                : chosen(after.standbys() - standbys, others - standbys, Role.STANDBY, spare);
    }

    /// Returns the roles that a member may end up with when the server picks `places` out of
    /// `among` equivalent members for `role`; those not picked get a role in `otherwise`.
    private static Set<Role> chosen(int places, int among, Role role, Set<Role> otherwise) {
        if (places <= 0) {
            return otherwise;
        }
        var possible = EnumSet.of(role);
        if (places < among) {
            possible.addAll(otherwise);
        }
        return possible;
    }

    private boolean isEligible(MemberImage member) {
        return !has(member, MemberRole.DATABASE_CLIENT)
                && (!hasControlPlane || has(member, MemberRole.CONTROL_PLANE))
                && (!member.condition().inMaintenance()
                        || image.capabilities().cluster().promotesEvacuated());
    }

    private static boolean has(MemberImage member, String role) {
        return member.member().roles().contains(role);
    }

    private int count(Predicate<MemberImage> counted) {
        return (int) image.members().stream().filter(counted).count();
    }
}
