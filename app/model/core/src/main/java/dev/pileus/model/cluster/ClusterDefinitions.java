package dev.pileus.model.cluster;

import dev.pileus.api.Image;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The storage pools, networks, images, profiles and projects of a cluster.
///
/// @param networks the managed networks only
/// @param images of all projects, as far as the server reports them
/// @param holders the members that store each image, by its fingerprint; empty if the server does
///   not report them
/// @param profiles of all projects, as far as the server reports them
public record ClusterDefinitions(
        List<StoragePool> pools,
        List<Network> networks,
        List<Image> images,
        Map<String, List<String>> holders,
        List<Profile> profiles,
        List<Project> projects) {
    public static final ClusterDefinitions NONE =
            new ClusterDefinitions(List.of(), List.of(), List.of(), Map.of(), List.of(), List.of());

    public ClusterDefinitions {
        pools = List.copyOf(pools);
        networks = List.copyOf(networks);
        images = List.copyOf(images);
        holders = Map.copyOf(holders);
        profiles = List.copyOf(profiles);
        projects = List.copyOf(projects);
    }

    public List<String> poolNames() {
        return pools.stream().map(StoragePool::name).toList();
    }

    public List<String> projectNames() {
        return projects.stream().map(Project::name).toList();
    }

    public Optional<StoragePool> pool(String name) {
        return pools.stream().filter(pool -> pool.name().equals(name)).findFirst();
    }

    public Optional<Network> network(String project, String name) {
        return networks.stream()
                .filter(network -> network.name().equals(name))
                .filter(network -> network.project().equals(project))
                .findFirst();
    }

    public Optional<Image> image(String project, String fingerprint) {
        return images.stream()
                .filter(image -> image.fingerprint().equals(fingerprint))
                .filter(image -> image.project().equals(project))
                .findFirst();
    }

    /// Returns whether the server reports which members store each image; true if there are no
    /// images.
    public boolean tellsHolders() {
        return images.isEmpty() || !holders.isEmpty();
    }

    /// Returns the members that store an image; empty if the server does not report them.
    public List<String> holders(Image image) {
        return holders.getOrDefault(image.fingerprint(), List.of());
    }

    public Optional<Profile> profile(String project, String name) {
        return profiles.stream()
                .filter(profile -> profile.name().equals(name))
                .filter(profile -> profile.project().equals(project))
                .findFirst();
    }

    /// Returns the effective project for a kind of entity: the given project if it has the feature
    /// enabled, otherwise the default project.
    ///
    /// @param feature the project feature for that kind, e.g. `features.images`
    public String home(String project, String feature) {
        return project(project)
                .filter(one -> one.hasOwn(feature))
                .map(Project::name)
                .orElse(Project.DEFAULT);
    }

    public Optional<Project> project(String name) {
        return projects.stream().filter(project -> project.name().equals(name)).findFirst();
    }

    public ClusterDefinitions withPools(List<StoragePool> now) {
        return new ClusterDefinitions(now, networks, images, holders, profiles, projects);
    }

    public ClusterDefinitions withNetworks(List<Network> now) {
        return new ClusterDefinitions(pools, now, images, holders, profiles, projects);
    }

    public ClusterDefinitions withImages(List<Image> now, Map<String, List<String>> nowHeld) {
        return new ClusterDefinitions(pools, networks, now, nowHeld, profiles, projects);
    }

    public ClusterDefinitions withProfiles(List<Profile> now) {
        return new ClusterDefinitions(pools, networks, images, holders, now, projects);
    }

    public ClusterDefinitions withProjects(List<Project> now) {
        return new ClusterDefinitions(pools, networks, images, holders, profiles, now);
    }
}
