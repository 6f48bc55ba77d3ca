package dev.pileus.model.join.check;

import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.MemberKey;
import dev.pileus.model.cluster.ties.LocalVolume;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares what a standalone server has of its own with the cluster. A join replaces the server's
/// database, so its instances will use the cluster's pools, networks, projects and profiles of the
/// same names.
///
/// @param items the server's instances and volumes
public record ConflictChecks(ClusterImage cluster, ClusterImage server, List<DataItem> items) {

    public List<JoinCheck> all() {
        var checks = new ArrayList<JoinCheck>();
        server.definitions().pools().forEach(pool -> pool(pool).ifPresent(checks::add));
        server.definitions().networks().stream()
                .filter(Network::managed)
                .forEach(network -> network(network).ifPresent(checks::add));
        usedProjects().forEach(project -> project(project).ifPresent(checks::add));
        usedProfiles().forEach(profile -> profile(profile).ifPresent(checks::add));
        items.forEach(item -> item(item).ifPresent(checks::add));
        for (var setting : MemberKey.VOLUME.in(server.server().config())) {
            checks.add(Topic.of("data").obstacle("daemonVolume", setting.getKey()));
        }
        if (!items.isEmpty()) {
            checks.add(Topic.of("data").warning("backUpFirst"));
        }
        if (!items.isEmpty() || !server.definitions().images().isEmpty()) {
            checks.add(Topic.of("data").warning("databaseDropped"));
        }
        return checks;
    }

    /// Returns the projects that the cluster must get for the server's items.
    public List<Project> missingProjects() {
        return usedProjects()
                .filter(project -> cluster.definitions().project(project.name()).isEmpty())
                .toList();
    }

    /// Returns the profiles that it must get for them.
    public List<Profile> missingProfiles() {
        return usedProfiles().filter(profile -> namesake(profile).isEmpty()).toList();
    }

    private Optional<JoinCheck> pool(StoragePool pool) {
        var topic = Topic.of("pool", pool.name());
        boolean holdsData = items.stream().anyMatch(item -> item.pool().equals(pool.name()));
        var other =
                OwnKeys.pools(cluster).stream()
                        .filter(named -> named.name().equals(pool.name()))
                        .findFirst();
        if (other.isEmpty()) {
            return Optional.of(
                    holdsData
                            ? topic.obstacle("poolUnknown", pool.name())
                            : topic.warning("poolDropped", pool.name()));
        }
        if (holdsData && server.capabilities().storage().isShared(pool)) {
            return Optional.of(topic.obstacle("sharedData", pool.name()));
        }
        // A join adds the cluster's keys, and then fails at any that only the server has.
        var own = Owner.POOL.common(pool.config());
        var keys = differing(own, other.get().config());
        keys.retainAll(own.keySet());
        return conflict(topic, pool.driver().equals(other.get().driver()) ? keys : Set.of());
    }

    private Optional<JoinCheck> network(Network network) {
        var topic = Topic.of("network", network.name());
        boolean used =
                items.stream()
                        .flatMap(DataItem::devices)
                        .anyMatch(device -> device.network().equals(network.name()));
        var other =
                OwnKeys.networks(cluster).stream()
                        .filter(named -> named.name().equals(network.name()))
                        .findFirst();
        if (other.isEmpty()) {
            return Optional.of(
                    used
                            ? topic.obstacle("networkUnknown", network.name())
                            : topic.warning("networkDropped", network.name()));
        }
        var common = Owner.NETWORK.common(other.get().config());
        var keys = differing(Owner.NETWORK.common(network.config()), common);
        keys.removeIf(
                key -> common.containsKey(key) && (!used || key.matches("(user|volatile)\\..*")));
        return conflict(topic, network.type().equals(other.get().type()) ? keys : Set.of());
    }

    private Optional<JoinCheck> project(Project project) {
        var keys =
                differing(
                        project.config(),
                        cluster.definitions().project(project.name()).orElse(project).config());
        // Servers of different ages give the default project different features, which have no
        // effect there.
        keys.removeIf(key ->
                key.startsWith("user.")
                        || (key.startsWith("features.") && project.name().equals(Project.DEFAULT)));
        return conflict(Topic.of("project", project.name()), keys);
    }

    private Optional<JoinCheck> profile(Profile profile) {
        var other = namesake(profile).orElse(profile);
        var keys = differing(profile.config(), other.config());
        keys.addAll(differing(profile.devices(), other.devices()));
        return conflict(
                Topic.of("profile", new InstanceKey(profile.project(), profile.name()).title()),
                keys);
    }

    private Optional<JoinCheck> item(DataItem item) {
        var topic = Topic.of("data");
        var instance = item.instance();
        if (item.type() == DataItem.Type.BUCKET) {
            return Optional.of(topic.obstacle("bucket", item.title()));
        }
        if (instance != null && instance.ephemeral()) {
            return Optional.of(topic.obstacle("ephemeral", item.title()));
        }
        if (item.devices().anyMatch(device -> !device.get("security.acls").isEmpty())) {
            return Optional.of(topic.obstacle("acls", item.title()));
        }
        boolean taken =
                item.type() == DataItem.Type.VOLUME
                        && cluster
                                .definitions()
                                .pool(item.pool())
                                .map(LocalVolume::in)
                                .orElse(List.of())
                                .stream()
                                .anyMatch(volume ->
                                        volume.project().equals(item.project())
                                                && volume.name().equals(item.name()));
        return taken ? Optional.of(topic.obstacle("volumeTaken", item.title())) : Optional.empty();
    }

    private Stream<Project> usedProjects() {
        return items.stream()
                .map(DataItem::project)
                .distinct()
                .flatMap(name -> server.definitions().project(name).stream());
    }

    private Stream<Profile> usedProfiles() {
        var definitions = server.definitions();
        var used = new LinkedHashSet<Profile>();
        for (var instance : server.instances()) {
            var home = definitions.home(instance.project(), "features.profiles");
            instance.profiles()
                    .forEach(name -> definitions.profile(home, name).ifPresent(used::add));
        }
        return used.stream();
    }

    private Optional<Profile> namesake(Profile profile) {
        return cluster.definitions().profiles().stream()
                .filter(other ->
                        other.project().equals(profile.project())
                                && other.name().equals(profile.name()))
                .findFirst();
    }

    private static Optional<JoinCheck> conflict(Topic topic, Set<String> keys) {
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(topic.obstacle("differs", topic.title(), JoinCheck.some(keys)));
    }

    private static <V> Set<String> differing(Map<String, V> own, Map<String, V> other) {
        var keys = new TreeSet<>(own.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> Objects.equals(own.get(key), other.get(key)));
        return keys;
    }
}
