package dev.pileus.model.definitions;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities.Listing;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the custom volumes and buckets of a storage pool across all projects. Queries each project
/// where the server cannot list them in one request.
///
/// @param image the snapshot of the cluster's state, which supplies the projects and the server's
///   capabilities
public record PoolVolumes(ServerApi server, ClusterImage image) {
    private static final String OWN_VOLUMES = "features.storage.volumes";

    /// Returns the custom volumes of a pool; blocks.
    ///
    /// @throws ClientException if a request fails
    public List<StorageVolume> custom(String pool) {
        return image.capabilities().listsAllProjects(Listing.VOLUMES)
                ? server.volumes().listAll(pool).stream()
                        .map(one -> withProfiles(pool, one))
                        .toList()
                : having(OWN_VOLUMES)
                        .flatMap(project -> server.volumes().list(project, pool).stream())
                        .toList();
    }

    /// Adds the profiles that use a volume, which Incus omits when it lists all projects.
    private StorageVolume withProfiles(String pool, StorageVolume volume) {
        var profiles =
                image.definitions().profiles().stream()
                        .filter(profile -> uses(profile, pool, volume))
                        .map(PoolVolumes::url);
        return new StorageVolume(
                volume.config(),
                volume.description(),
                volume.name(),
                volume.type(),
                Stream.concat(volume.usedBy().stream(), profiles).distinct().toList(),
                volume.location(),
                volume.contentType(),
                volume.project(),
                volume.createdAt());
    }

    private boolean uses(Profile profile, String pool, StorageVolume volume) {
        return profile.devices().values().stream()
                        .filter(disk -> pool.equals(disk.get("pool")))
                        .map(disk -> disk.getOrDefault("source", "").split("/", -1)[0])
                        .anyMatch(volume.name()::equals)
                && image.definitions()
                        .home(profile.project(), OWN_VOLUMES)
                        .equals(volume.project());
    }

    private static String url(Profile profile) {
        var query =
                profile.project().equals(Project.DEFAULT) ? "" : "?project=" + profile.project();
        return "/1.0/profiles/" + profile.name() + query;
    }

    /// Returns the custom volumes and the buckets of a pool; blocks.
    ///
    /// @throws ClientException if a request fails
    public List<StorageVolume> all(String pool) {
        var buckets =
                image.capabilities().storage().hasBuckets()
                        ? having("features.storage.buckets")
                                .flatMap(project -> buckets(project, pool).stream())
                        : Stream.<StorageVolume>of();
        return Stream.concat(custom(pool).stream(), buckets).toList();
    }

    /// Returns the custom volumes and the buckets of all pools, by pool name; blocks.
    ///
    /// @throws ClientException if a request fails
    public Map<String, List<StorageVolume>> byPool() {
        return server.storagePools().list().stream()
                .map(StoragePool::name)
                .collect(Collectors.toMap(pool -> pool, this::all));
    }

    /// Returns a project's buckets; none if the pool does not support buckets (status 400).
    private List<StorageVolume> buckets(String project, String pool) {
        try {
            return server.volumes().buckets(project, pool);
        } catch (ClientException refusal) {
            if (refusal.isBadRequest()) {
                return List.of();
            }
            throw refusal;
        }
    }

    /// Returns the names of the projects in which a `features.*` key, such as
    /// `features.storage.volumes`, is enabled.
    private Stream<String> having(String feature) {
        return image.definitions().projects().stream()
                .filter(project -> project.hasOwn(feature))
                .map(Project::name);
    }
}
