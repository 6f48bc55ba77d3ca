package dev.pileus.model.internal.transfer;

import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.model.store.ClusterImage;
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
}
