package dev.pileus.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A group of members (contract 10). The order of `members` has no meaning.
///
/// @param config only newer servers; else empty
/// @param usedBy only newer servers; else empty
public record ClusterGroup(
        String name,
        String description,
        List<String> members,
        Map<String, String> config,
        List<String> usedBy) {
    public ClusterGroup {
        name = Absent.text(name);
        description = Absent.text(description);
        members = Absent.list(members);
        config = Absent.map(config);
        usedBy = Absent.list(usedBy);
    }

    /// Returns the writable fields of the group, as the body of a `PUT`.
    public GroupChange writable() {
        return new GroupChange(description, members, config);
    }

    /// Body of `PUT` and `PATCH /1.0/cluster/groups/NAME`.
    ///
    /// @param config null keeps the current config, which clients that predate the field would
    ///   otherwise erase with every edit
    public record GroupChange(
            String description, List<String> members, @Nullable Map<String, String> config) {
        public GroupChange {
            description = Absent.text(description);
            members = Absent.list(members);
            config = config == null ? null : Absent.map(config);
        }

        /// Returns `group` with this change applied.
        public ClusterGroup replace(ClusterGroup group) {
            return new ClusterGroup(
                    group.name(),
                    description,
                    members,
                    config == null ? group.config() : config,
                    group.usedBy());
        }
    }
}
