package dev.pileus.domain.images;

import dev.pileus.api.Flags;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.projects.Projects;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The `images.*` keys in effect for a project: its own values, else the cluster's.
final class ImageSettings {
    private final Map<String, String> own;
    private final ConfigValues cluster;

    private ImageSettings(Map<String, String> own, ConfigValues cluster) {
        this.own = new HashMap<>(own);
        this.own.values().removeIf(String::isEmpty);
        this.cluster = cluster;
    }

    static ImageSettings of(Reader reader, ConfigValues cluster, String project) {
        return new ImageSettings(Projects.known(reader, project).config(), cluster);
    }

    static ImageSettings of(Database database, ConfigValues cluster, String project) {
        return database.read(reader -> of(reader, cluster, project));
    }

    /// Returns whether newly cached images get `auto_update`.
    boolean updatesCached() {
        return Flags.isOn(cluster.value(own, "images.auto_update_cached"));
    }

    /// Returns the time between two checks for a newer image; zero or negative if automatic updates
    /// are disabled.
    Duration updateInterval() {
        return Duration.ofHours(bounded("images.auto_update_interval"));
    }

    /// Returns how long an unused cached image is kept; not positive if it is kept forever.
    Duration cacheExpiry() {
        return Duration.ofDays(bounded("images.remote_cache_expiry"));
    }

    /// Returns a number of hours or days that can be subtracted from any date without overflow.
    private long bounded(String key) {
        return Math.clamp(cluster.number(own, key), 0, Integer.MAX_VALUE);
    }

    String compression() {
        return cluster.value(own, "images.compression_algorithm");
    }

    /// Returns the REST API's name of the default architecture; empty if it is unset or unknown.
    String architecture() {
        return Architecture.named(cluster.value(own, "images.default_architecture")).word();
    }
}
