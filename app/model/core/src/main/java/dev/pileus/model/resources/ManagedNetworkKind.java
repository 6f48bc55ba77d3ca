package dev.pileus.model.resources;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A network, and what its edit does to instances.
public final class ManagedNetworkKind extends EntityKind<Entity.Network, Network, ConfigUpdate>
        implements SharedKind<Entity.Network, Network, ConfigUpdate> {
    private static final Pattern HARMLESS =
            Pattern.compile("user\\..*|dns\\.(domain|search|zone\\..*)|ipv[46]\\.dhcp\\.expiry");

    ManagedNetworkKind() {
        super(
                new Descriptor<>(
                        Entity.Network.class,
                        ConfigUpdate.class,
                        "network",
                        "networks",
                        "network",
                        UnreadPart.Part.NETWORKS,
                        "features.networks"),
                Network.class,
                Network::writable,
                ClusterDefinitions::networks,
                ClientSource::networks);
    }

    @Override
    public Entity.Network subject(Network network) {
        return new Entity.Network(network.project(), network.name());
    }

    @Override
    public List<String> usedBy(Network network) {
        return network.usedBy();
    }

    @Override
    public SharedConfig toFields(ConfigUpdate update) {
        return SharedConfig.of(update);
    }

    @Override
    public ConfigUpdate fromFields(SharedConfig fields) {
        return fields.asConfigUpdate();
    }

    @Override
    public KindReview review(
            Entity.Network subject, Optional<ConfigUpdate> after, ClusterImage image) {
        var clash =
                after.flatMap(update -> BridgeSubnets.clashOfEdit(subject, update.config(), image));
        return new KindReview(clash.stream().toList(), List.of(), List.of());
    }

    /// Returns the instances on this network, and on those that have it as their uplink or parent.
    @Override
    public List<Instance> users(Entity.Network subject, ClusterImage image) {
        var reached = new HashSet<>(Set.of(subject));
        int known;
        do {
            known = reached.size();
            for (var network : image.definitions().networks()) {
                if (attaches(network.config(), Project.DEFAULT, reached)) {
                    reached.add(new Entity.Network(network.project(), network.name()));
                }
            }
        } while (reached.size() > known);
        return image.instances().stream()
                .filter(instance -> {
                    var home = image.definitions().home(instance.project(), "features.networks");
                    // A project with networks of its own may also be given those of the default
                    // project.
                    return instance.expandedDevices().values().stream()
                            .anyMatch(device ->
                                    attaches(
                                            device,
                                            image.definitions()
                                                            .network(
                                                                    home,
                                                                    device.getOrDefault(
                                                                            "network", ""))
                                                            .isPresent()
                                                    ? home
                                                    : Project.DEFAULT,
                                            reached));
                })
                .toList();
    }

    /// Returns whether the keys of a device or network name one of the networks.
    private static boolean attaches(
            Map<String, String> keys, String project, Set<Entity.Network> networks) {
        return networks.contains(new Entity.Network(project, keys.getOrDefault("network", "")))
                || networks.contains(
                        new Entity.Network(Project.DEFAULT, keys.getOrDefault("parent", "")));
    }

    @Override
    public List<Impact> impacts(
            Entity.Network subject, Instance user, List<FieldChange> changes, ClusterImage image) {
        return Impact.ofKeys(changes, HARMLESS, Phrase.of("config.impact.network", subject.name()));
    }

    @Override
    public List<Effect> effectsOfEdit(
            Entity.Network subject, List<FieldChange> changes, ClusterImage image) {
        return BridgeOverlaps.ofEdit(subject, changes, image);
    }
}
