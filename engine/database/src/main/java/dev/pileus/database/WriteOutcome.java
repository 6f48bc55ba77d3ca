package dev.pileus.database;

import java.util.List;

/// The result of applying a batch; the same on every replica.
public sealed interface WriteOutcome {
    /// The batch was applied. In a replicated database it is on the disks of a majority of voters.
    ///
    /// @param rows how many rows each statement touched
    record Applied(List<Integer> rows) implements WriteOutcome {
        public Applied {
            rows = List.copyOf(rows);
        }
    }

    /// A statement changed a different number of rows than expected, because a concurrent write
    /// outdated the state that was read. Nothing was changed.
    record Overtaken(int statement, int expected, int touched) implements WriteOutcome {}

    /// A statement violated a table constraint. Nothing was changed.
    ///
    /// @param message SQLite's, such as `UNIQUE constraint failed: nodes.name`
    record BrokenConstraint(int statement, Kind kind, String message) implements WriteOutcome {}

    /// A statement that SQLite cannot run at all (unknown table, wrong syntax). Nothing was
    /// changed.
    record Unusable(int statement, String message) implements WriteOutcome {}

    /// The type of the violated constraint.
    enum Kind {
        UNIQUE,
        FOREIGN_KEY,
        NOT_NULL,
        CHECK,
        OTHER
    }
}
