package dev.pileus.model.transfer;

import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import java.util.Map;

/// What the keys of a project forbid a transfer.
record ProjectRules(Map<String, String> config) {
    static ProjectRules of(ClusterImage cluster, String project) {
        return new ProjectRules(
                cluster.definitions().project(project).map(Project::config).orElse(Map.of()));
    }

    /// Returns whether the project is restricted, so that its server may not connect to another.
    boolean blocksPull() {
        return Flags.isOn(config.getOrDefault("restricted", ""));
    }

    boolean blocksExports() {
        return blocksPull() && !"allow".equals(config.get("restricted.backups"));
    }

    /// Returns whether LXD removes the volatile keys from the request for a copy. It does so in a
    /// project that only has limits, too.
    ///
    /// @param lowLevel the key that allows them for the type of the instance
    boolean dropsVolatileKeys(String lowLevel) {
        return (blocksPull() || config.keySet().stream().anyMatch(key -> key.startsWith("limits.")))
                && !"allow".equals(config.get(lowLevel));
    }
}
