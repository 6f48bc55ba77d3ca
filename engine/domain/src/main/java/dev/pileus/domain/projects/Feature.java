package dev.pileus.domain.projects;

import dev.pileus.api.Flags;
import java.util.Map;

/// A project feature (`features.*`): a kind of resource, such as images or profiles, that a project
/// can have separately. Without the feature, the project uses those of the default project.
public enum Feature {
    IMAGES("features.images", true),
    NETWORKS("features.networks", false),
    NETWORK_ZONES("features.networks.zones", false),
    PROFILES("features.profiles", true),
    STORAGE_BUCKETS("features.storage.buckets", true),
    STORAGE_VOLUMES("features.storage.volumes", true);

    private final String key;
    private final boolean usual;

    Feature(String key, boolean usual) {
        this.key = key;
        this.usual = usual;
    }

    public String key() {
        return key;
    }

    /// Returns whether the feature is enabled in this project configuration.
    public boolean isIn(Map<String, String> config) {
        return Flags.isOn(config.getOrDefault(key, "false"));
    }

    /// Returns whether new projects have the feature by default.
    boolean isUsual() {
        return usual;
    }
}
