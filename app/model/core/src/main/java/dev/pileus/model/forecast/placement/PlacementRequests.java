package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Builds the `request` argument of a placement scriptlet as servers do.
final class PlacementRequests {
    private PlacementRequests() {}

    /// Returns the request for evacuating or moving an instance.
    static PlacementRequest of(PlacementRequest.Reason reason, Instance instance) {
        return new PlacementRequest(
                reason,
                instance.project(),
                new NewInstance(
                        instance.name(),
                        instance.type(),
                        instance.architecture(),
                        InstanceSource.NONE,
                        instance.expandedConfig(),
                        instance.expandedDevices(),
                        instance.profiles(),
                        instance.ephemeral(),
                        instance.stateful(),
                        instance.description(),
                        false));
    }

    /// Returns the scriptlet request for creating an instance, with its profiles applied; empty if
    /// one of the profiles is unknown.
    static Optional<PlacementRequest> ofNew(
            ClusterImage image, String project, NewInstance instance) {
        var names = Objects.requireNonNullElse(instance.profiles(), List.of("default"));
        var home = image.definitions().home(project, "features.profiles");
        var config = new HashMap<String, String>();
        var devices = new HashMap<String, Map<String, String>>();
        for (var name : names) {
            var profile = image.definitions().profile(home, name);
            if (profile.isEmpty()) {
                return Optional.empty();
            }
            config.putAll(profile.get().config());
            devices.putAll(profile.get().devices());
        }
        config.putAll(instance.config());
        devices.putAll(instance.devices());
        return Optional.of(
                new PlacementRequest(
                        PlacementRequest.Reason.NEW,
                        project,
                        new NewInstance(
                                instance.name(),
                                instance.type(),
                                instance.architecture(),
                                instance.source(),
                                config,
                                devices,
                                names,
                                instance.ephemeral(),
                                instance.stateful(),
                                instance.description(),
                                instance.start())));
    }
}
