package dev.pileus.database.raft;

import java.util.Comparator;
import java.util.UUID;

/// The group and log position from which a database was recovered after a permanent quorum loss.
///
/// @param group the id of the previous Raft group
/// @param term the term of the last entry that the recovered replica had from that group
/// @param index the index of that entry
public record DatabaseOrigin(UUID group, long term, long index) {
    private static final Comparator<DatabaseOrigin> LENGTH =
            Comparator.comparingLong(DatabaseOrigin::term).thenComparingLong(DatabaseOrigin::index);

    /// Returns whether the recovered replica contained everything that another replica has.
    ///
    /// @param copy the group and log position of the other replica
    boolean covers(DatabaseOrigin copy) {
        return group.equals(copy.group()) && LENGTH.compare(this, copy) >= 0;
    }

    static DatabaseOrigin parse(String text) {
        var words = text.split(" ", 3);
        return new DatabaseOrigin(
                UUID.fromString(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
    }

    String text() {
        return "%s %d %d".formatted(group, term, index);
    }
}
