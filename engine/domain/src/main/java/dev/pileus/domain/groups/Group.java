package dev.pileus.domain.groups;

import dev.pileus.api.ClusterGroup;
import java.util.List;
import java.util.Map;

/// A cluster group as it is stored in the database.
///
/// @param id 0 if it is not stored yet
/// @param members the names of its members
record Group(
        long id,
        String name,
        String description,
        List<String> members,
        Map<String, String> config) {
    /// The name of the default cluster group, which new members join, and which can neither be
    /// renamed nor deleted.
    static final String DEFAULT = "default";

    Group {
        members = List.copyOf(members);
        config = Map.copyOf(config);
    }

    boolean isDefault() {
        return name.equals(DEFAULT);
    }

    Group with(String otherDescription, Map<String, String> otherConfig) {
        return new Group(id, name, otherDescription, members, otherConfig);
    }

    ClusterGroup shown(List<String> usedBy) {
        return new ClusterGroup(name, description, members, config, usedBy);
    }
}
