package dev.pileus.domain.projects;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.database.Batch;
import dev.pileus.domain.Revision;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A project as it is in the database, and which pools and networks it may use.
///
/// @param revision grows with every change
public record StoredProject(
        long id, String name, String description, Map<String, String> config, long revision) {
    public StoredProject {
        config = Map.copyOf(config);
    }

    public boolean has(Feature feature) {
        return feature.isIn(config);
    }

    /// Returns whether the project's instances and volumes may be on a storage pool.
    public boolean allowsPool(String pool) {
        return isListed("restricted.storage-pools.access", pool);
    }

    /// Returns whether the project's instances may be connected to a network.
    public boolean allowsNetwork(String network) {
        return isListed("restricted.networks.access", network);
    }

    private boolean isListed(String key, String wanted) {
        var list = config.getOrDefault(key, "");
        return !Flags.isOn(config.getOrDefault("restricted", ""))
                || list.isBlank()
                || Stream.of(list.split(",", -1)).map(String::strip).anyMatch(wanted::equals);
    }

    /// Refuses a storage pool that is not among those that the project is limited to.
    ///
    /// @throws ApiException 403
    public void requirePool(String pool) {
        require(allowsPool(pool), "storage pool", pool);
    }

    /// Refuses a network that is not among those that the project is limited to.
    ///
    /// @throws ApiException 403
    public void requireNetwork(String network) {
        require(allowsNetwork(network), "network", network);
    }

    /// Rejects an image server that `restricted.images.servers` does not allow.
    ///
    /// @param url of the server
    /// @throws ApiException 403
    public void requireImageServer(String url) {
        var host =
                url.toLowerCase(Locale.ROOT).replaceFirst("^https://", "").replaceFirst("/.*", "");
        require(isListed("restricted.images.servers", host), "image server", host);
    }

    private void require(boolean allowed, String kind, String wanted) {
        if (!allowed) {
            throw new ApiException(
                    403,
                    "Project \"%s\" does not allow the %s \"%s\"".formatted(name, kind, wanted));
        }
    }

    /// Returns a batch to add to a write that consumes project quota. It forces a retry if limits
    /// are set meanwhile, or if a concurrent write consumes the same quota.
    public Batch claimRoom() {
        var read = new Revision("projects", id, revision);
        return hasLimits() ? read.next() : read.unchanged();
    }

    public boolean hasLimits() {
        return !ProjectOptions.limits(config).isEmpty();
    }

    public boolean isDefault() {
        return name.equals(Project.DEFAULT);
    }
}
