package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/// A feature that keeps tables of its own in a cluster's history file, and reads them through
/// [HistoryStore#read].
///
/// The [HistoryRecorder] calls all methods on its one thread, within a transaction that it commits.
/// The connection is valid during the call only. After a failed transaction, the next call of
/// [#record] is preceded by [#begin]. An [SQLException] is handled as a fault of the file.
public interface HistoryTrack {
    /// Creates the tables unless they exist. Called before each [#begin].
    void createTables(Connection database) throws SQLException;

    /// Starts a [RecordedPeriod]. Nothing kept in memory from earlier calls is valid any more: the
    /// file may be new, or another console may have written it.
    ///
    /// @param image has no pending parts, but may have unread ones
    void begin(Connection database, Instant at, ClusterImage image) throws SQLException;

    /// Records a change of the cluster's state. States that follow each other within a quarter of a
    /// second are coalesced.
    ///
    /// @param update its delta is relative to the image of the previous call of this method or of
    ///   [#begin], and is not empty; it may consist of load figures alone
    void record(Connection database, Instant at, ClusterUpdate update) throws SQLException;

    /// Deletes the rows that are needed only for moments before `oldest`. Called repeatedly with
    /// later times until the history file is within its size limit.
    void prune(Connection database, Instant oldest) throws SQLException;
}
