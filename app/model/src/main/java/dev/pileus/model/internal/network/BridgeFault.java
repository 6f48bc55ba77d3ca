package dev.pileus.model.internal.network;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.model.internal.network.acl.AttachedNic;
import dev.pileus.model.internal.state.Availability;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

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
        var members =
                Availability.lacking(image, network.name())
                        .filter(_ -> network.project().equals(Project.DEFAULT))
                        .filter(member -> isInUse(network, member, image))
                        .sorted()
                        .toList();
        boolean deleted =
                members.stream()
                        .map(member -> Availability.ofInterface(image, member, network.name()))
                        .anyMatch(Availability.State.MISSING::equals);
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new BridgeFault(deleted, members));
    }

    /// An evacuation or a shutdown takes the bridges down on purpose, and a reading may outlast it.
    private static boolean isInUse(Network network, String member, ClusterImage image) {
        boolean silent = image.member(member).filter(host -> !host.answers()).isPresent();
        return !silent
                && !image.isInMaintenance(member)
                && AttachedNic.on(network, image).stream()
                        .map(AttachedNic::instance)
                        .anyMatch(user -> user.isUp() && user.location().equals(member));
    }

    /// Returns a state such as "Missing on m2".
    public Phrase status() {
        return Phrase.of(deleted ? "networks.bridge.missing" : "networks.bridge.down", names());
    }

    public Phrase names() {
        return Phrase.firstOf(members, NAMED, ", ");
    }
}
