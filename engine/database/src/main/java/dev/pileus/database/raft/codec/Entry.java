package dev.pileus.database.raft.codec;

import dev.pileus.database.Batch;
import dev.pileus.database.migration.Migrations.Migration;

/// An entry of the Raft log.
public sealed interface Entry {
    /// A log entry with a batch of SQL statements, which is applied once even if the entry is
    /// duplicated.
    ///
    /// @param proposer identifies the sender: a random number drawn each time a database is opened
    /// @param call the proposer's sequence number; a retry has the same number
    /// @param floor all lower calls of this proposer are settled: answered or abandoned
    record Write(long proposer, long call, long floor, Batch batch) implements Entry {}

    /// A no-op. Never written, but may occur in the logs of earlier versions, which wrote it before
    /// reading the latest state.
    record Barrier() implements Entry {}

    /// Migrates the schema by one version; has no effect if that version is already applied.
    record Migrate(Migration step) implements Entry {}
}
