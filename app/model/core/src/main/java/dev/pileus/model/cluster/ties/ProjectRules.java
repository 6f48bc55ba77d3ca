package dev.pileus.model.cluster.ties;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import java.util.Map;

/// What the keys of a project forbid a copy or a move.
public record ProjectRules(Map<String, String> config) {
    public static ProjectRules of(ClusterImage cluster, String project) {
        return of(cluster.definitions(), project);
    }

    static ProjectRules of(ClusterDefinitions definitions, String project) {
        return new ProjectRules(definitions.project(project).map(Project::config).orElse(Map.of()));
    }

    /// Returns whether the project is restricted, so that its server may not connect to another.
    public boolean isRestricted() {
        return Flags.isOn(config.getOrDefault("restricted", ""));
    }

    public boolean blocksExports() {
        return isRestricted() && !"allow".equals(config.get("restricted.backups"));
    }

    /// Returns whether the project may refuse a second copy of an instance, or its snapshots.
    public boolean isConfined() {
        return isRestricted()
                || config.keySet().stream().anyMatch(key -> key.startsWith("limits."));
    }

    /// Returns whether servers refuse new volatile keys, or remove them from the request for a
    /// copy. They do so in a project that only has limits, too.
    ///
    /// @param lowLevel the key that allows them for the type of the instance
    public boolean dropsVolatileKeys(String lowLevel) {
        return isConfined() && !"allow".equals(config.get(lowLevel));
    }

    /// Returns the key that allows low-level options for the type of an instance.
    public static String lowLevelKey(Instance instance) {
        return instance.isVirtualMachine()
                ? "restricted.virtual-machines.lowlevel"
                : "restricted.containers.lowlevel";
    }
}
