package dev.pileus.domain.moves;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import java.util.List;
import java.util.Optional;

/// Reads and writes the table `instances_copies`, which records the instance files that migrations
/// are sending or have left behind.
final class CopiesRepository {
    private static final String COPIES = "SELECT c.* FROM instances_copies c ";

    private CopiesRepository() {}

    static Optional<InstanceCopy> find(Reader reader, String attempt, long member) {
        return reader
                .select(COPIES + "WHERE c.attempt = ? AND c.node_id = ?", attempt, member)
                .list(CopiesRepository::copy)
                .stream()
                .findFirst();
    }

    static List<InstanceCopy> on(Reader reader, long member) {
        return reader.select(COPIES + "WHERE c.node_id = ? ORDER BY c.id", member)
                .list(CopiesRepository::copy);
    }

    /// Returns the copies that migrations from this member are still sending to other members.
    static List<InstanceCopy> sentBy(Reader reader, long member) {
        return reader.select(
                        COPIES
                                + "JOIN instances i ON i.id = c.instance_id"
                                + " WHERE i.node_id = ? AND c.arriving = 1 ORDER BY c.id",
                        member)
                .list(CopiesRepository::copy);
    }

    /// Returns whether an instance is located on a member or has a copy there. This is one select,
    /// because a member without a replica reads each select at another moment, and the commit of a
    /// migration turns a copy into the location.
    static boolean hasFilesOn(Reader reader, long instance, long member) {
        return !reader.select(
                        """
                        SELECT 1 FROM instances WHERE id = ?1 AND node_id = ?2
                        UNION SELECT 1 FROM instances_copies WHERE instance_id = ?1 AND node_id = ?2\
                        """,
                        instance,
                        member)
                .isEmpty();
    }

    private static InstanceCopy copy(Row row) {
        return new InstanceCopy(
                row.number("instance_id"),
                row.number("node_id"),
                row.text("attempt"),
                row.text("pool"),
                row.text("handle"),
                row.flag("arriving"));
    }

    /// Records that a member holds or is receiving a copy of an instance's files, replacing any
    /// earlier row for that instance and member.
    static Batch insert(InstanceCopy copy) {
        return Batch.builder()
                .run(
                        "DELETE FROM instances_copies WHERE instance_id = ? AND node_id = ?",
                        copy.instance(),
                        copy.member())
                .one(
                        """
                        INSERT INTO instances_copies
                            (instance_id, node_id, attempt, pool, handle, arriving)
                        VALUES (?, ?, ?, ?, ?, ?)\
                        """,
                        copy.instance(),
                        copy.member(),
                        copy.attempt(),
                        copy.pool(),
                        copy.handle(),
                        copy.arriving())
                .build();
    }

    /// Deletes the row of a received copy when its migration is committed. The batch fails unless
    /// the copy is still marked as arriving.
    static Batch accept(InstanceCopy copy) {
        return Batch.one(
                "DELETE FROM instances_copies WHERE attempt = ? AND node_id = ? AND arriving = 1",
                copy.attempt(),
                copy.member());
    }

    /// Marks a copy as stale, so that its migration can never be committed.
    static Batch markStale(InstanceCopy copy) {
        return Batch.run(
                "UPDATE instances_copies SET arriving = 0 WHERE attempt = ? AND node_id = ?",
                copy.attempt(),
                copy.member());
    }

    /// Deletes the row of a stale copy once its files are deleted.
    static Batch forget(InstanceCopy copy) {
        return Batch.run(
                "DELETE FROM instances_copies WHERE attempt = ? AND node_id = ? AND arriving = 0",
                copy.attempt(),
                copy.member());
    }

    /// The files of an instance on a member other than its location, before or after a migration.
    ///
    /// @param instance the id of its row in `instances`, which may have been deleted
    /// @param member the id of the member that stores the files
    /// @param attempt the id of the migration that created the copy
    /// @param handle the name under which the files are stored
    /// @param arriving true while the copy is being received; false if it is stale and to be
    ///   deleted
    record InstanceCopy(
            long instance,
            long member,
            String attempt,
            String pool,
            String handle,
            boolean arriving) {
        /// Returns the stale copy that remains on the source member once this migration is
        /// committed.
        InstanceCopy leftOn(long home) {
            return new InstanceCopy(instance, home, attempt, pool, handle, false);
        }
    }
}
