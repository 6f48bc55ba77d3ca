package dev.pileus.model.backup.store;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// The content of `definitions.json`: what instances and volumes need, as the server reported it.
/// Whatever projects share is listed once, under the project that owns it.
///
/// @param networks the managed ones
/// @param resources the entries of other collections, such as network ACLs and forwards
public record BackupDefinitions(
        List<Project> projects,
        List<Profile> profiles,
        List<PerMember<Network>> networks,
        List<PerMember<StoragePool>> pools,
        List<ClusterGroup> groups,
        List<Resource> resources) {
    public static final String FILE = "definitions.json";

    public BackupDefinitions {
        projects = List.copyOf(projects);
        profiles = List.copyOf(profiles);
        networks = List.copyOf(networks);
        pools = List.copyOf(pools);
        groups = List.copyOf(groups);
        resources = List.copyOf(resources);
    }

    /// A pool or network with its member-specific keys.
    ///
    /// @param definition on a standalone server, holds all keys
    /// @param memberConfig by member, the keys that `definition` lacks, such as `source`
    public record PerMember<T>(T definition, Map<String, Map<String, String>> memberConfig) {
        public PerMember {
            Objects.requireNonNull(definition, "definition");
            memberConfig = Collections.unmodifiableMap(new TreeMap<>(memberConfig));
        }
    }

    /// One entry of a collection.
    ///
    /// @param collection the path below `/1.0`, such as `networks`, `br0`, `forwards`
    public record Resource(List<String> collection, String project, JsonNode entry) {
        public Resource {
            collection = List.copyOf(collection);
        }
    }
}
