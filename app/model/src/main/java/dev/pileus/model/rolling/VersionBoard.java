package dev.pileus.model.rolling;

import java.util.List;
import java.util.Optional;

/// Which version each member runs, from a request to each. The member list cannot tell: Incus lists
/// the members that serve as Blocked, and those that wait as Online.
public record VersionBoard(List<Row> rows) {
    public static final VersionBoard EMPTY = new VersionBoard(List.of());

    public VersionBoard {
        rows = List.copyOf(rows);
    }

    /// A member's place in an update.
    public enum Standing {
        /// Serves, and no member is known to be ahead of it.
        CURRENT,
        /// Serves an older version than another member does, or while another member waits.
        BEHIND,
        /// Runs but does not serve: it is starting, or waits for the others to be updated.
        WAITING,
        SILENT,
        /// Could not be asked.
        UNKNOWN
    }

    /// One member.
    ///
    /// @param version empty unless it serves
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

    public Optional<Row> row(String member) {
        return rows.stream().filter(row -> row.member().equals(member)).findFirst();
    }
}
