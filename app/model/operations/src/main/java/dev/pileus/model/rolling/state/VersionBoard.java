package dev.pileus.model.rolling.state;

import java.util.List;
import java.util.Optional;

/// The server version of each member, from a request to each. The member list is of no use here:
/// during an update, Incus lists the members that serve the API as Blocked, and those that wait as
/// Online.
public record VersionBoard(List<Row> rows) {
    public static final VersionBoard EMPTY = new VersionBoard(List.of());

    public VersionBoard {
        rows = List.copyOf(rows);
    }

    /// A member's state during a cluster update.
    public enum Standing {
        /// The member serves the API, and no member is known to run a newer version.
        CURRENT,
        /// The member serves the API, but another member runs a newer version or waits for it to be
        /// updated.
        BEHIND,
        /// The daemon runs but does not serve the API: it is starting, or waits for the others to
        /// be updated.
        WAITING,
        SILENT,
        /// The member's version and state could not be determined.
        UNKNOWN
    }

    /// The server version and update state of one member.
    ///
    /// @param version empty unless the member serves the API
    public record Row(String member, String version, Standing standing) {}

    /// Returns the version that all members serve; empty if one differs or does not serve.
    public Optional<String> oneVersion() {
        var versions = rows.stream().map(Row::version).distinct().toList();
        return versions.size() == 1 && !versions.getFirst().isEmpty()
                ? Optional.of(versions.getFirst())
                : Optional.empty();
    }

    public List<String> members(Standing standing) {
        return rows.stream().filter(row -> row.standing() == standing).map(Row::member).toList();
    }
}
