package dev.pileus.domain.members.roles;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Computes the database roles on the leader (contract 9.3).
///
/// - One member is the only voter; two are a voter and a stand-by; three or more have the largest
///   odd number of voters up to the limit, then stand-bys up to their limit.
/// - Roles are stable: a returning member gets only a vacant one. A voter is demoted only if it is
///   offline and can be replaced, if there are too many, or if its failure domain has more than its
///   share.
/// - A replacement is sought in the lost voter's failure domain first, then in the one with the
///   fewest voters.
/// - The steps are applied in order. In each of them a majority of the voters before and after is
///   online; a swap is one step, so that neither the loss of the old voter nor a failure of the new
///   one costs the quorum.
public final class RoleAssignment {
    private final RoleLimits limits;
    private final OptionalLong leader;
    private final Map<Long, RoleCandidate> members;
    private final List<RoleStep> steps = new ArrayList<>();

    private RoleAssignment(List<RoleCandidate> members, RoleLimits limits, OptionalLong leader) {
        this.limits = limits;
        this.leader = leader;
        this.members = new TreeMap<>();
        members.forEach(member -> this.members.put(member.id(), member));
    }

    /// Returns the role changes to apply, in order; empty if none are needed.
    ///
    /// @param members all members except those still joining
    /// @param leader the leader's id; it remains a voter
    public static List<RoleStep> steps(
            List<RoleCandidate> members, RoleLimits limits, OptionalLong leader) {
        var assignment = new RoleAssignment(members, limits, leader);
        assignment.replaceLostVoters();
        assignment.addVoters();
        assignment.dropVoters();
        assignment.spreadVoters();
        assignment.fillStandbys();
        return List.copyOf(assignment.steps);
    }

    /// Returns the database role changes to apply before a member shuts down temporarily. A voter
    /// without a replacement keeps its vote: two voters of three retain the quorum, and the same
    /// three can restart in any order. If the number of voters is even, it is demoted anyway: with
    /// two voters, the remaining one would otherwise lose the quorum.
    public static List<RoleStep> beforeStop(
            List<RoleCandidate> members, RoleLimits limits, long stopping) {
        var assignment = new RoleAssignment(members, limits, OptionalLong.empty());
        var votes = assignment.voters().anyMatch(voter -> voter.id() == stopping);
        assignment.release(stopping, votes && assignment.count(DatabaseRole.VOTER) % 2 == 0);
        return List.copyOf(assignment.steps);
    }

    /// Returns the changes that make a member a spare before its removal.
    public static List<RoleStep> beforeRemoval(
            List<RoleCandidate> members, RoleLimits limits, long leaving) {
        var assignment = new RoleAssignment(members, limits, OptionalLong.empty());
        assignment.release(leaving, true);
        return List.copyOf(assignment.steps);
    }

    /// Returns another online voter to lead next, preferably one not in maintenance. If there is
    /// none, [#beforeTransfer] promotes one.
    public static OptionalLong nextLeader(List<RoleCandidate> members, long leaving) {
        return members.stream()
                .filter(member -> member.votes() && member.online() && member.id() != leaving)
                .min(
                        Comparator.comparing(RoleCandidate::inMaintenance)
                                .thenComparingLong(RoleCandidate::id))
                .map(member -> OptionalLong.of(member.id()))
                .orElse(OptionalLong.empty());
    }

    /// Returns the change that promotes a member if the leader is the only online voter.
    public static List<RoleStep> beforeTransfer(
            List<RoleCandidate> members, RoleLimits limits, long leader) {
        var assignment = new RoleAssignment(members, limits, OptionalLong.of(leader));
        if (nextLeader(members, leader).isEmpty()) {
            assignment.apply(assignment.successor(Optional.empty()), DatabaseRole.VOTER);
        }
        return List.copyOf(assignment.steps);
    }

    private void release(long leaving, boolean evenWithoutSuccessor) {
        var member = Optional.ofNullable(members.get(leaving)).filter(RoleCandidate::hasCopy);
        var votes = member.filter(RoleCandidate::votes).isPresent();
        var next = available().filter(other -> other.id() != leaving).min(byRoom(member));
        if (votes && next.isPresent()) {
            swap(member.get(), next.get(), DatabaseRole.SPARE);
        } else if (member.isPresent() && evenWithoutSuccessor) {
            add(Map.of(leaving, DatabaseRole.SPARE));
        }
    }

    private void replaceLostVoters() {
        for (var lost : voters().filter(voter -> !voter.online()).toList()) {
            successor(Optional.of(lost)).ifPresent(next -> swap(lost, next, DatabaseRole.SPARE));
        }
    }

    private void addVoters() {
        while (true) {
            var missing = wantedVoters() - count(DatabaseRole.VOTER);
            if (missing <= 0 || !apply(successor(Optional.empty()), DatabaseRole.VOTER)) {
                return;
            }
        }
    }

    private void dropVoters() {
        while (count(DatabaseRole.VOTER) > wantedVoters()) {
            var leaving =
                    voters().filter(voter -> !isLeader(voter))
                            .max(
                                    Comparator.comparing((RoleCandidate voter) -> !voter.online())
                                            .thenComparing(RoleCandidate::inMaintenance)
                                            .thenComparingLong(voter -> votersIn(voter.domain()))
                                            .thenComparingLong(RoleCandidate::id));
            var afterwards =
                    leaving.filter(RoleCandidate::online).isPresent()
                            ? DatabaseRole.STANDBY
                            : DatabaseRole.SPARE;
            if (!apply(leaving, afterwards)) {
                return;
            }
        }
    }

    /// Moves votes out of the failure domains with the most voters, while that improves the
    /// balance.
    private void spreadVoters() {
        while (true) {
            var crowded =
                    voters().filter(voter -> voter.online() && !isLeader(voter))
                            .max(
                                    Comparator.comparingLong((RoleCandidate voter) ->
                                                    votersIn(voter.domain()))
                                            .thenComparingLong(RoleCandidate::id));
            var next =
                    available()
                            .filter(member -> !member.inMaintenance())
                            .min(byRoom(Optional.empty()));
            if (crowded.isEmpty()
                    || next.isEmpty()
                    || votersIn(next.get().domain()) + 1 >= votersIn(crowded.get().domain())
                    || !swap(crowded.get(), next.get(), DatabaseRole.STANDBY)) {
                return;
            }
        }
    }

    private void fillStandbys() {
        var wanted = Math.min(limits.standbys(), members.size() - count(DatabaseRole.VOTER));
        var changes = new TreeMap<Long, DatabaseRole>();
        var keeping =
                of(DatabaseRole.STANDBY)
                        .sorted(
                                Comparator.comparing((RoleCandidate member) -> !member.online())
                                        .thenComparingLong(RoleCandidate::id))
                        .toList();
        var fresh =
                of(DatabaseRole.SPARE)
                        .filter(RoleCandidate::online)
                        .sorted(
                                Comparator.comparing(RoleCandidate::inMaintenance)
                                        .thenComparingLong(member -> votersIn(member.domain()))
                                        .thenComparingLong(RoleCandidate::id))
                        .toList();
        var online = (int) keeping.stream().filter(RoleCandidate::online).count();
        var promoted = fresh.subList(0, Math.clamp(wanted - online, 0, fresh.size()));
        promoted.forEach(member -> changes.put(member.id(), DatabaseRole.STANDBY));
        var room = Math.max(0, wanted - promoted.size());
        keeping.stream().skip(room).forEach(member -> changes.put(member.id(), DatabaseRole.SPARE));
        if (!changes.isEmpty()) {
            add(changes);
        }
    }

    /// Returns the odd target number of voters, limited by the current voters (even offline ones)
    /// plus the online members that can be promoted.
    private int wantedVoters() {
        var possible = count(DatabaseRole.VOTER) + (int) available().count();
        return Math.min(limits.voters(members.size()), (Math.max(possible, 1) - 1) / 2 * 2 + 1);
    }

    private Optional<RoleCandidate> successor(Optional<RoleCandidate> lost) {
        return available().min(byRoom(lost));
    }

    private Comparator<RoleCandidate> byRoom(Optional<RoleCandidate> lost) {
        return Comparator.comparing(RoleCandidate::inMaintenance)
                .thenComparing(
                        member -> lost.isEmpty() || !lost.get().domain().equals(member.domain()))
                .thenComparingLong(member -> votersIn(member.domain()))
                // Prefers stand-bys to spares, since they already have a database replica.
                .thenComparing(RoleCandidate::current)
                .thenComparingLong(RoleCandidate::id);
    }

    private boolean swap(RoleCandidate leaving, RoleCandidate next, DatabaseRole afterwards) {
        return add(Map.of(leaving.id(), afterwards, next.id(), DatabaseRole.VOTER));
    }

    private boolean apply(Optional<RoleCandidate> member, DatabaseRole role) {
        return member.isPresent() && add(Map.of(member.get().id(), role));
    }

    /// Appends the role changes to the plan as one step, unless they would leave no majority of
    /// voters online. Returns whether it appended them.
    private boolean add(Map<Long, DatabaseRole> changes) {
        var before = new HashMap<>(members);
        changes.forEach(
                (id, role) -> members.computeIfPresent(id, (key, member) -> member.as(role)));
        var online = voters().filter(RoleCandidate::online).count();
        if (online * 2 <= count(DatabaseRole.VOTER)) {
            members.putAll(before);
            return false;
        }
        steps.add(new RoleStep(changes));
        return true;
    }

    private Stream<RoleCandidate> voters() {
        return of(DatabaseRole.VOTER);
    }

    private Stream<RoleCandidate> available() {
        return members.values().stream().filter(member -> !member.votes() && member.online());
    }

    private Stream<RoleCandidate> of(DatabaseRole role) {
        return members.values().stream().filter(member -> member.current() == role);
    }

    private int count(DatabaseRole role) {
        return (int) of(role).count();
    }

    private long votersIn(String domain) {
        return voters().filter(voter -> voter.domain().equals(domain)).count();
    }

    private boolean isLeader(RoleCandidate member) {
        return leader.isPresent() && leader.getAsLong() == member.id();
    }

    /// The properties of a member that affect role assignment.
    ///
    /// @param current its current role
    /// @param online whether it responds to the leader; only such members are promoted
    /// @param inMaintenance whether it is evacuating, evacuated or restoring; such members are
    ///   promoted last
    public record RoleCandidate(
            long id, String domain, DatabaseRole current, boolean online, boolean inMaintenance) {
        boolean votes() {
            return current == DatabaseRole.VOTER;
        }

        boolean hasCopy() {
            return current != DatabaseRole.SPARE;
        }

        RoleCandidate as(DatabaseRole role) {
            return new RoleCandidate(id, domain, role, online, inMaintenance);
        }
    }

    /// The maximum numbers of database voters and stand-bys, from `cluster.max_voters` and
    /// `cluster.max_standby`.
    public record RoleLimits(int voters, int standbys) {
        public static final RoleLimits DEFAULT = new RoleLimits(3, 2);

        public RoleLimits {
            if (voters < 1 || voters % 2 == 0 || standbys < 0) {
                throw new IllegalArgumentException(voters + " voters, " + standbys + " stand-bys");
            }
        }

        /// Returns the number of voters for a cluster of this size. It is odd, since an even number
        /// tolerates no more failures than the odd one below it but needs one more member for each
        /// write.
        int voters(int members) {
            return members < 3 ? 1 : Math.min(voters, (members - 1) / 2 * 2 + 1);
        }
    }

    /// One change of the Raft configuration, which adds at most one voter and removes at most one.
    ///
    /// @param changes the new roles by member id; other members keep theirs
    public record RoleStep(Map<Long, DatabaseRole> changes) {
        public RoleStep {
            changes = Collections.unmodifiableMap(new TreeMap<>(changes));
        }
    }
}
