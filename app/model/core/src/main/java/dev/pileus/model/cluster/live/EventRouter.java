package dev.pileus.model.cluster.live;

import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.OperationKind;
import java.util.EnumSet;
import java.util.Set;

/// Maps an event to the parts of the cached cluster state that it invalidates.
final class EventRouter {
    private EventRouter() {}

    /// Returns the parts to read again, except instances, which [InstanceEvents] identifies
    /// individually.
    static Set<Part> outdated(Event event) {
        return event.lifecycle()
                .map(Lifecycle::action)
                .map(EventRouter::byAction)
                .or(() -> event.operation().map(EventRouter::byOperation))
                .orElseGet(() -> EnumSet.noneOf(Part.class));
    }

    private static Set<Part> byAction(String action) {
        if (action.startsWith("cluster-group-")) {
            return EnumSet.of(Part.GROUPS, Part.MEMBERS);
        }
        if (action.equals("cluster-token-created")) {
            return EnumSet.of(Part.OPERATIONS);
        }
        if (action.startsWith("cluster-member-")) {
            // Also rereads the operations, since a new member has used up its join token.
            return EnumSet.of(Part.MEMBERS, Part.GROUPS, Part.CERTIFICATES, Part.OPERATIONS);
        }
        if (action.startsWith("cluster-")) {
            return EnumSet.of(Part.SERVER, Part.MEMBERS, Part.GROUPS, Part.CERTIFICATES);
        }
        // The client's permissions are read with the server.
        if (action.startsWith("identity-") || action.startsWith("auth-group-")) {
            return EnumSet.of(Part.SERVER, Part.CERTIFICATES);
        }
        if (action.startsWith("certificate-")) {
            return EnumSet.of(Part.CERTIFICATES);
        }
        if (action.startsWith("config-")) {
            return EnumSet.of(Part.SERVER);
        }
        if (action.startsWith("storage-pool-")) {
            return EnumSet.of(Part.POOLS);
        }
        if (action.startsWith("network-")) {
            return EnumSet.of(Part.NETWORKS);
        }
        if (action.startsWith("image-")) {
            return EnumSet.of(Part.IMAGES);
        }
        if (action.startsWith("profile-")) {
            return EnumSet.of(Part.PROFILES);
        }
        if (action.startsWith("project-")) {
            // Also rereads profiles, images and networks, since a project's features decide which
            // project owns them.
            return EnumSet.of(Part.PROJECTS, Part.PROFILES, Part.IMAGES, Part.NETWORKS);
        }
        if (action.startsWith("warning-")) {
            return EnumSet.of(Part.WARNINGS);
        }
        return EnumSet.noneOf(Part.class);
    }

    /// Rereads the members on every event of a member operation such as an evacuation, since older
    /// servers send the lifecycle event before they change the member's status. LXD 6 changes pools
    /// and networks in operations, and sends no lifecycle event for a failure or for the last step
    /// of a creation.
    private static Set<Part> byOperation(Operation operation) {
        if (operation.isFinished() && operation.description().endsWith(" network")) {
            return EnumSet.of(Part.NETWORKS);
        }
        if (operation.isFinished() && operation.description().endsWith(" storage pool")) {
            return EnumSet.of(Part.POOLS);
        }
        var ofMember = OperationKind.of(operation).isOnMember();
        return ofMember ? EnumSet.of(Part.MEMBERS) : EnumSet.noneOf(Part.class);
    }
}
