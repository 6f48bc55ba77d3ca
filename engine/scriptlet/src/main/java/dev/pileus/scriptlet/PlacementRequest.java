package dev.pileus.scriptlet;

import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/// The instance to be placed, and why.
///
/// @param instance the instance, with the configuration and devices of its profiles included
public record PlacementRequest(Reason reason, String project, NewInstance instance) {
    /// The reason why an instance needs a member, which a scriptlet sees as `request.reason`.
    public enum Reason {
        NEW,
        /// A move of an existing instance that a user has requested.
        RELOCATION,
        /// The evacuation of a member, including the automatic one of cluster healing.
        EVACUATION,
        REBALANCE
    }

    /// Returns the scriptlet's `request` argument as JSON. For an existing instance, it has only
    /// the fields that Incus fills.
    ObjectNode toJson() {
        ObjectNode json = Json.mapper().valueToTree(instance);
        if (reason != Reason.NEW) {
            json.retain("name", "type", "architecture", "config", "devices", "profiles");
        }
        if (reason == Reason.RELOCATION) {
            json.remove(List.of("type", "architecture"));
        }
        return json.put("reason", reason.name().toLowerCase(Locale.ROOT)).put("project", project);
    }
}
