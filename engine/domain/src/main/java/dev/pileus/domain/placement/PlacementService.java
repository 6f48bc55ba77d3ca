package dev.pileus.domain.placement;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Flags;
import dev.pileus.base.CommaList;
import dev.pileus.database.Reader;
import dev.pileus.domain.groups.GroupMembership;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementCandidate.Scheduling;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Chooses members for instances, within the database transaction that records the placement. Safe
/// for use by many threads.
public final class PlacementService {
    private final MembersService members;
    private final InstanceCounts counts;
    private final Scriptlet scriptlet;

    /// Creates a service that never consults a scriptlet.
    public PlacementService(MembersService members, InstanceCounts counts) {
        this(members, counts, new NoScriptlet());
    }

    public PlacementService(MembersService members, InstanceCounts counts, Scriptlet scriptlet) {
        this.scriptlet = scriptlet;
        this.members = members;
        this.counts = counts;
    }

    /// Returns the ids of the online members. Call it before the transaction, which must not block.
    public Set<Long> online() {
        return members.members().stream()
                .filter(members::isServing)
                .map(Member::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns the member on which to place an instance.
    ///
    /// @param online the result of [#online]
    /// @throws ApiException 400, 403 or 404 if the requested member or group cannot be used, 500 if
    ///   no member is eligible
    public PlacementCandidate choose(Reader reader, Set<Long> online, PlacementNeeds need) {
        return Placement.choose(candidates(reader, online), GroupMembership.names(reader), need);
    }

    /// Returns whether `instances.placement.scriptlet` is set.
    public boolean hasScriptlet() {
        return scriptlet.isSet();
    }

    /// Returns the members to offer a scriptlet: the named one, or else all that are eligible.
    ///
    /// @throws ApiException 400, 403 or 404 if the requested member or group cannot be used
    public List<PlacementCandidate> offer(Reader reader, Set<Long> online, PlacementNeeds need) {
        return Placement.offer(candidates(reader, online), GroupMembership.names(reader), need);
    }

    /// Asks the scriptlet for a member. This may take seconds, so call it outside of transactions
    /// and locks, and check the member again when recording the placement.
    ///
    /// @param candidates the members that it may choose, the preferred one first
    /// @return empty if there is no scriptlet, or if it leaves the choice to the caller
    /// @throws ApiException if it refuses or fails: 400 for a relocation, otherwise 500
    public Optional<PlacementCandidate> consult(
            PlacementRequest request, List<PlacementCandidate> candidates) {
        var names = candidates.stream().map(PlacementCandidate::name).toList();
        return scriptlet.choose(request, names).map(name -> candidates.get(names.indexOf(name)));
    }

    /// Returns the cluster groups that a project is restricted to; empty if it may use all.
    public static Set<String> allowedGroups(StoredProject project) {
        if (!Flags.isOn(project.config().getOrDefault("restricted", ""))) {
            return Set.of();
        }
        return CommaList.items(project.config().getOrDefault("restricted.cluster.groups", ""))
                .stream()
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns all joined members in join order, which breaks ties.
    ///
    /// @param online the result of [#online]
    public List<PlacementCandidate> candidates(Reader reader, Set<Long> online) {
        var instances = counts.byMember(reader);
        return MembersReader.accepted(reader).stream()
                .map(member ->
                        new PlacementCandidate(
                                member.id(),
                                member.name(),
                                Set.copyOf(member.groups()),
                                scheduling(member),
                                Set.copyOf(member.architecture().runnable()),
                                !member.phase().inMaintenance(),
                                online.contains(member.id()),
                                instances.getOrDefault(member.id(), 0)))
                .toList();
    }

    private static Scheduling scheduling(Member member) {
        return switch (member.config().getOrDefault(ClusterMember.SCHEDULER, "all")) {
            case "manual" -> Scheduling.MANUAL;
            case "group" -> Scheduling.GROUP;
            default -> Scheduling.ALL;
        };
    }

    /// The cluster's placement scriptlet.
    public interface Scriptlet {
        boolean isSet();

        /// Runs the placement scriptlet and returns the name of the candidate member that it
        /// chooses; empty if it chooses none. See [PlacementService#consult].
        Optional<String> choose(PlacementRequest request, List<String> candidates);
    }

    private record NoScriptlet() implements Scriptlet {
        @Override
        public boolean isSet() {
            return false;
        }

        @Override
        public Optional<String> choose(PlacementRequest request, List<String> candidates) {
            return Optional.empty();
        }
    }

    /// Counts the instances on each member.
    @FunctionalInterface
    public interface InstanceCounts {
        /// Returns the number of instances on each member, by member id; members without instances
        /// may be omitted.
        Map<Long, Integer> byMember(Reader reader);
    }
}
