package dev.pileus.domain.instances.creation;

import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Ranks the architectures for a new instance whose source does not fix one, such as the alias of a
/// remote image.
final class ArchitectureChoice {
    private ArchitectureChoice() {}

    /// Returns the architectures that the eligible members can run, best first: the preferred one,
    /// the members' native ones in the order in which placement would choose the members, and then
    /// the older ones that those can also run. Empty if no eligible member has announced an
    /// architecture.
    ///
    /// @param groups the cluster groups that the project is restricted to; empty for all
    /// @param preferred the value of `images.default_architecture`, or empty
    static List<String> rank(
            List<PlacementCandidate> members,
            PlacementTarget target,
            Set<String> groups,
            String preferred) {
        var needs = new PlacementNeeds(target, "", groups, Set.of());
        var hosts =
                members.stream()
                        .filter(member -> Placement.best(List.of(member), needs).isPresent())
                        .sorted(Comparator.comparingInt(PlacementCandidate::instances))
                        .flatMap(ArchitectureChoice::own)
                        .toList();
        var ranked = new ArrayList<String>();
        hosts.forEach(host -> ranked.add(host.word()));
        hosts.forEach(host -> ranked.addAll(host.runnable()));
        if (ranked.contains(preferred)) {
            ranked.addFirst(preferred);
        }
        return ranked.stream().distinct().toList();
    }

    /// Returns the member's native architecture: the one that can run all the architectures that
    /// the member has announced.
    private static Stream<Architecture> own(PlacementCandidate member) {
        return member.architectures().stream()
                .map(Architecture::named)
                .filter(host -> host.runnable().containsAll(member.architectures()));
    }
}
