package dev.pileus.domain.instances.creation;

import dev.pileus.api.NewInstance;
import dev.pileus.domain.instances.creation.InstanceDraftFactory.InstanceDraft;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The input of the placement scriptlet for a new instance.
///
/// @param candidates the members that it may choose, the preferred one first
record ScriptedCreation(PlacementRequest request, List<PlacementCandidate> candidates) {
    /// Builds the placement scriptlet's request from the client's creation request, with the final
    /// name and the profiles applied. Omits the keys that the server adds later, since Incus has
    /// not added them at this point.
    static PlacementRequest request(
            String project,
            NewInstance asked,
            InstanceDraft draft,
            Map<String, String> expandedConfig,
            Map<String, Map<String, String>> expandedDevices) {
        var config = new HashMap<>(expandedConfig);
        config.keySet()
                .removeIf(key ->
                        (key.startsWith("volatile.") || key.startsWith("image."))
                                && !asked.config().containsKey(key));
        return new PlacementRequest(
                PlacementRequest.Reason.NEW,
                project,
                new NewInstance(
                        draft.name(),
                        asked.type(),
                        asked.architecture(),
                        asked.source(),
                        config,
                        expandedDevices,
                        draft.own().profiles(),
                        asked.ephemeral(),
                        asked.stateful(),
                        asked.description(),
                        asked.start()));
    }
}
