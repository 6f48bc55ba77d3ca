package dev.pileus.domain.placement;

import dev.pileus.api.ApiException;
import dev.pileus.domain.placement.Placement.PlacementCandidate.Scheduling;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects the member for an instance: the named target, or else the eligible member with the
/// fewest instances. Depends only on its arguments.
public final class Placement {
    private Placement() {}

    /// Returns the member on which to place an instance.
    ///
    /// @param candidates all members, in tie-breaking order
    /// @param groups the names of the existing cluster groups
    /// @throws ApiException 400, 403 or 404 if the requested member or group cannot be used, 500 if
    ///   no member is eligible
    public static PlacementCandidate choose(
            List<PlacementCandidate> candidates, Set<String> groups, PlacementNeeds need) {
        return offer(candidates, groups, need).stream()
                .findFirst()
                .orElseThrow(() ->
                        new ApiException(500, "Couldn't find a cluster member for the instance"));
    }

    /// Returns the members on which an instance may be placed, best first: the named target, or
    /// else all eligible members. May be empty.
    static List<PlacementCandidate> offer(
            List<PlacementCandidate> candidates, Set<String> groups, PlacementNeeds need) {
        if (need.wish() instanceof PlacementTarget.OnMember(var name)) {
            return List.of(named(candidates, name, need));
        }
        if (need.wish() instanceof PlacementTarget.InGroup(var group) && !groups.contains(group)) {
            throw new ApiException(400, "Cluster group \"%s\" doesn't exist".formatted(group));
        }
        return eligible(candidates, need);
    }

    /// Returns the eligible member with the fewest instances, or empty if there is none. A deleted
    /// group counts as having no members.
    public static Optional<PlacementCandidate> best(
            List<PlacementCandidate> candidates, PlacementNeeds need) {
        return eligible(candidates, need).stream().findFirst();
    }

    /// Returns the eligible members, those with the fewest instances first.
    public static List<PlacementCandidate> eligible(
            List<PlacementCandidate> candidates, PlacementNeeds need) {
        return candidates.stream()
                .filter(candidate -> candidate.available() && candidate.online())
                .filter(need::allows)
                .filter(candidate -> isOpen(candidate, need.wish()))
                .sorted(Comparator.comparingInt(PlacementCandidate::instances))
                .toList();
    }

    private static PlacementCandidate named(
            List<PlacementCandidate> candidates, String name, PlacementNeeds need) {
        var member =
                candidates.stream()
                        .filter(candidate -> candidate.name().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new ApiException(
                                        404, "Cluster member \"%s\" not found".formatted(name)));
        if (!member.available()) {
            throw new ApiException(403, "Cluster member is evacuated");
        }
        if (!member.online()) {
            throw new ApiException(400, "Target cluster member is offline");
        }
        if (!member.runs(need.architecture())) {
            throw new ApiException(
                    400,
                    "Cluster member \"%s\" does not run instances for %s"
                            .formatted(name, need.architecture()));
        }
        if (!need.allows(member)) {
            throw new ApiException(
                    403, "Cluster member \"%s\" may not be used here".formatted(name));
        }
        return member;
    }

    private static boolean isOpen(PlacementCandidate candidate, PlacementTarget wish) {
        return switch (wish) {
            case PlacementTarget.Anywhere anywhere -> candidate.scheduling() == Scheduling.ALL;
            case PlacementTarget.InGroup(var group) ->
                    candidate.groups().contains(group)
                            && candidate.scheduling() != Scheduling.MANUAL;
            case PlacementTarget.OnMember(var name) -> candidate.name().equals(name);
        };
    }

    /// The constraints on an instance's placement.
    ///
    /// @param architecture the instance's architecture; empty for any
    /// @param allowedGroups the cluster groups that its project is restricted to; empty for all
    /// @param excluded the ids of members that must not be chosen
    public record PlacementNeeds(
            PlacementTarget wish,
            String architecture,
            Set<String> allowedGroups,
            Set<Long> excluded) {
        public PlacementNeeds {
            allowedGroups = Set.copyOf(allowedGroups);
            excluded = Set.copyOf(excluded);
        }

        /// Returns constraints without group restrictions or excluded members.
        public static PlacementNeeds of(PlacementTarget wish, String architecture) {
            return new PlacementNeeds(wish, architecture, Set.of(), Set.of());
        }

        /// Returns a copy with another target, such as the choice of a scriptlet.
        public PlacementNeeds withWish(PlacementTarget other) {
            return new PlacementNeeds(other, architecture, allowedGroups, excluded);
        }

        boolean allows(PlacementCandidate candidate) {
            return !excluded.contains(candidate.id())
                    && candidate.runs(architecture)
                    && (allowedGroups.isEmpty()
                            || candidate.groups().stream().anyMatch(allowedGroups::contains));
        }
    }

    /// The requested location of an instance: the `?target=` parameter.
    public sealed interface PlacementTarget {
        /// Any eligible member.
        record Anywhere() implements PlacementTarget {}

        /// A request to place the instance on one specific member: `?target=NAME`.
        record OnMember(String name) implements PlacementTarget {}

        /// Any eligible member of the named cluster group.
        record InGroup(String name) implements PlacementTarget {}

        /// Parses `NAME`, `@GROUP`, or the empty string.
        static PlacementTarget of(String target) {
            if (target.isEmpty()) {
                return new Anywhere();
            }
            return target.startsWith("@") ? new InGroup(target.substring(1)) : new OnMember(target);
        }
    }

    /// The properties of a member that affect placement.
    ///
    /// @param groups the names of its cluster groups
    /// @param architectures the architectures that it can run; empty if not yet announced
    /// @param available whether it is neither in maintenance nor joining
    /// @param online whether it responded within the offline threshold
    /// @param instances its number of instances, including those being created
    public record PlacementCandidate(
            long id,
            String name,
            Set<String> groups,
            Scheduling scheduling,
            Set<String> architectures,
            boolean available,
            boolean online,
            int instances) {
        public PlacementCandidate {
            groups = Set.copyOf(groups);
            architectures = Set.copyOf(architectures);
        }

        /// The values of a member's `scheduler.instance` key, which decides when placement may
        /// choose it.
        public enum Scheduling {
            ALL,
            /// Chosen only if the target names the member or one of its groups.
            GROUP,
            /// `scheduler.instance=manual`: the member gets an instance only if `?target=` names
            /// that member.
            MANUAL
        }

        /// Returns a copy with the instance count increased by one.
        public PlacementCandidate withOneMore() {
            return new PlacementCandidate(
                    id, name, groups, scheduling, architectures, available, online, instances + 1);
        }

        boolean runs(String architecture) {
            return architecture.isEmpty()
                    || architectures.isEmpty()
                    || architectures.contains(architecture);
        }
    }
}
