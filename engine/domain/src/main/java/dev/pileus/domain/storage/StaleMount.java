package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.members.MembersReader;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// The database record of a shared volume that a member may still have mounted, although its access
/// has been or will be revoked by fencing. That member must unmount the volume and delete this row
/// before it uses the volume again.
///
/// The row is written before the fencing and again after it, with a new ID. A member that returns
/// between the two therefore cleans up twice.
///
/// @param id 0 if it is not stored
/// @param owner the row ID of the instance or custom volume, which may be gone
/// @param volume the volume's name when the row was written
/// @param fenced whether the fencing is confirmed
public record StaleMount(
        long id, long member, long owner, String pool, VolumeName volume, boolean fenced) {
    /// Returns a mount that is still to be fenced.
    public static StaleMount of(long member, long owner, String pool, VolumeName volume) {
        return new StaleMount(0, member, owner, pool, volume, false);
    }

    public static List<StaleMount> all(Reader reader) {
        return reader.select("SELECT * FROM stale_mounts ORDER BY id")
                .list(row ->
                        new StaleMount(
                                row.number("id"),
                                row.number("node_id"),
                                row.number("owner_id"),
                                row.text("pool"),
                                new VolumeName(
                                        VolumeName.Kind.valueOf(row.text("kind")),
                                        row.text("name")),
                                row.flag("fenced")));
    }

    /// Returns the stale mounts of the member with this ID.
    public static List<StaleMount> on(Reader reader, long member) {
        return all(reader).stream().filter(mount -> mount.member == member).toList();
    }

    /// Checks that a member has no stale mount of an instance's or a custom volume's files.
    ///
    /// @throws ApiException 409 if it has one
    public static void requireNone(Reader reader, long member, VolumeName.Kind kind, long owner) {
        for (var mount : on(reader, member)) {
            if (mount.isOf(kind, owner)) {
                throw new ApiException(
                        409,
                        "Member \"%s\" lost its access to \"%s\" while it was offline, and has not released the volume yet"
                                .formatted(
                                        MembersReader.known(reader, member).name(),
                                        mount.volume.name()));
            }
        }
    }

    /// Returns the batch that deletes the rows of removed members, unless they are still to be
    /// fenced.
    public static Batch deleteObsolete() {
        return Batch.run(
                """
                DELETE FROM stale_mounts WHERE node_id NOT IN (SELECT id FROM nodes)
                AND (fenced = 1 OR kind <> 'CUSTOM' OR owner_id NOT IN (SELECT id FROM storage_volumes))\
                """);
    }

    public boolean isOf(VolumeName.Kind kind, long row) {
        return volume.kind() == kind && owner == row;
    }

    /// Returns the batch that stores this mount under a new ID.
    public Batch store(boolean proved) {
        return Batch.run(
                "INSERT OR REPLACE INTO stale_mounts (node_id, kind, owner_id, pool, name, fenced) VALUES (?, ?, ?, ?, ?, ?)",
                member,
                volume.kind().name(),
                owner,
                pool,
                volume.name(),
                proved);
    }

    public Batch delete() {
        return Batch.run("DELETE FROM stale_mounts WHERE id = ?", id);
    }

    /// Revokes the member's access to the volume and to its owner's temporary volumes, and stores
    /// the outcome.
    ///
    /// @param files the volume under its current name
    /// @param responsible tests whether the fencing is still this member's task
    /// @throws ApiException unless the fencing is confirmed; 409 if the task has been reassigned
    public void fence(Database database, PoolVolume files, Predicate<Reader> responsible) {
        var begun = new AtomicBoolean();
        Runnable confirm =
                () -> {
                    if (!database.readLatest(responsible::test)) {
                        throw new ApiException(
                                409,
                                "This member is no longer responsible for volume \"%s\""
                                        .formatted(volume.name()));
                    }
                    begun.set(true);
                };
        try {
            files.withTemporaries(owner).forEach(one -> one.fence(member, confirm));
        } catch (ApiException e) {
            database.change(reader -> {
                if (responsible.test(reader)) {
                    return store(false);
                }
                return begun.get() ? renew(reader) : Batch.empty();
            });
            throw e;
        }
        database.change(reader -> responsible.test(reader) ? store(true) : renew(reader));
    }

    /// Returns the batch that makes the member clean up again after an outdated fence. It neither
    /// confirms the successor's fence nor requests another, which would hit the new owner.
    private Batch renew(Reader reader) {
        return store(
                on(reader, member).stream()
                        .filter(mount -> mount.isOf(volume.kind(), owner))
                        .allMatch(StaleMount::fenced));
    }
}
