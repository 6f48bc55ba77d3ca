package dev.pileus.model.networks;

import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A managed bridge that is deleted or down on members whose running instances use it. Servers
/// raise no warning for that, and go on listing the network as `Created`.
///
/// @param deleted false if the bridge is only down on all these members
/// @param members sorted by name
public record BridgeFault(boolean deleted, List<String> members) {
    private static final int NAMED = 3;

    public BridgeFault {
        members = List.copyOf(members);
    }

    /// Returns the fault that the latest observation has found, if any.
    public static Optional<BridgeFault> of(Network network, ClusterImage image) {
        var lacking = Availability.lacking(image, network.name()).sorted().toList();
        if (lacking.isEmpty() || !network.project().equals(Project.DEFAULT)) {
            return Optional.empty();
        }
        var members = lacking.stream().filter(usedOn(network, image)::contains).toList();
        boolean deleted =
                members.stream()
                        .map(member -> Availability.ofInterface(image, member, network.name()))
                        .anyMatch(Availability.State.MISSING::equals);
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new BridgeFault(deleted, members));
    }

    /// Returns the members that need the bridge. An evacuation or a shutdown takes it down on
    /// purpose, and a reading may outlast that.
    private static Set<String> usedOn(Network network, ClusterImage image) {
        var silent = States.silent(image);
        return AttachedNic.on(network, image).stream()
                .map(AttachedNic::instance)
                .filter(Instance::isUp)
                .map(Instance::location)
                .distinct()
                .filter(member -> !silent.contains(member) && !image.isInMaintenance(member))
                .collect(Collectors.toSet());
    }

    /// Returns a state such as "Missing on m2".
    public Phrase status() {
        return Phrase.of(deleted ? "networks.bridge.missing" : "networks.bridge.down", names());
    }

    public Phrase names() {
        return Phrase.firstOf(members, NAMED, ", ");
    }
}
