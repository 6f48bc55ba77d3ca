package dev.pileus.model.edits.internal;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.edits.internal.SharedResource.Impact;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A network, and what its edit does to instances.
public record SharedNetwork(Entity.Network subject) implements SharedResource {
    private static final Pattern HARMLESS =
            Pattern.compile("user\\..*|dns\\.(domain|search|zone\\..*)|ipv[46]\\.dhcp\\.expiry");

    @Override
    public List<UnreadPart.Part> parts() {
        return List.of(UnreadPart.Part.NETWORKS, UnreadPart.Part.PROJECTS);
    }

    @Override
    public Optional<SharedConfig> in(ClusterImage image) {
        return image.definitions()
                .network(subject.project(), subject.name())
                .map(found -> SharedConfig.of(found.writable()));
    }

    @Override
    public Versioned<SharedConfig> read(ServerApi server) {
        var present = server.networks().get(subject.project(), subject.name());
        return new Versioned<>(SharedConfig.of(present.value().writable()), present.etag());
    }

    @Override
    public void write(ServerApi server, SharedConfig config, String etag) {
        server.networks().update(subject.project(), subject.name(), config.asConfigUpdate(), etag);
    }

    /// Returns the instances on this network, and on those that have it as their uplink or parent.
    @Override
    public List<Instance> users(ClusterImage image) {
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
    public List<Impact> impacts(Instance user, List<FieldChange> changes, ClusterImage image) {
        return Impact.ofKeys(changes, HARMLESS, Phrase.of("config.impact.network", subject.name()));
    }
}
