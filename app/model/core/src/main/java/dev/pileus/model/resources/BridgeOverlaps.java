package dev.pileus.model.resources;

import dev.pileus.api.Network;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The possible outages of the bridges with which another one will share addresses. Servers accept
/// that, and their hosts then route those addresses into only one of the two.
public final class BridgeOverlaps {
    private static final String BRIDGE = "bridge";

    private BridgeOverlaps() {}

    public static List<Effect> ofNew(
            String name, String type, Map<String, String> config, ClusterImage image) {
        return type.equals(BRIDGE) ? of(name, config, image) : List.of();
    }

    /// Looks only at the subnets that the edit changes.
    static List<Effect> ofEdit(
            Entity.Network subject, List<FieldChange> changes, ClusterImage image) {
        var changed = new SharedConfig(Map.of()).with(changes).asConfigUpdate().config();
        return image.definitions()
                .network(subject.project(), subject.name())
                .filter(network -> network.type().equals(BRIDGE))
                .map(network -> of(network.name(), changed, image))
                .orElse(List.of());
    }

    private static List<Effect> of(String name, Map<String, String> config, ClusterImage image) {
        return image.definitions().networks().stream()
                .filter(other -> other.type().equals(BRIDGE) && !other.name().equals(name))
                .flatMap(other -> outages(other, name, config))
                .toList();
    }

    private static Stream<Effect> outages(Network other, String name, Map<String, String> config) {
        var own = BridgeSubnets.subnets(config);
        var subject = Affected.Type.NETWORK.named(other.name());
        var outage = Effect.of(Effect.Kind.DOWN, subject, "effect.disrupted").certainIf(false);
        return BridgeSubnets.subnets(other.config()).stream()
                .filter(taken -> own.stream().anyMatch(taken::overlaps))
                .map(taken -> Phrase.of("networks.overlap", taken.network().toString(), name))
                .map(outage::because);
    }
}
