package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.storage.VolumeName.Purpose;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Renames volumes and snapshots, and moves volumes between pools, without losing data if the
/// member crashes or the cluster loses its quorum.
///
/// A volume first gets a temporary name based on the row ID, and gets its new name once the
/// database has it. A failed write may still have been committed, for example if the quorum is lost
/// before the reply. The volume then keeps its temporary name until the outcome is known, and
/// [#finish] gives it the name that the database has. Thread-safe.
public final class VolumeMoves {
    private final Database database;

    public VolumeMoves(Database database) {
        this.database = database;
    }

    /// Renames a volume to its temporary name before a move, so that no instance can find it by
    /// name and write to it. Does nothing if the volume is missing.
    ///
    /// @param held the lock of the instance or custom volume that owns it
    public void setAside(Held held, PoolVolume volume) {
        volume.moveTo(aside(held.row(), volume));
    }

    /// Copies a volume to its temporary name in another pool, in preparation for [#move]. On
    /// failure, deletes the copy and restores the original's name.
    ///
    /// @param from the source volume under its permanent name, even if [#setAside] has already
    ///   given it its temporary name
    /// @param snapshots the snapshots to take along, oldest first
    public void copy(
            Held held,
            PoolVolume from,
            PoolVolume to,
            List<String> snapshots,
            VolumeSettings settings,
            VolumeCopier copier)
            throws InterruptedException {
        try {
            var aside = aside(held.row(), from);
            copier.copy(aside(held.row(), to), aside.exists() ? aside : from, snapshots, settings);
        } catch (RuntimeException | InterruptedException e) {
            finish(held, from, List.of(to));
            throw e;
        }
    }

    /// Writes the new name to the database and renames the volume, or rolls both back.
    ///
    /// @param to if in another pool, [#copy] must have been called
    /// @param change writes the new name
    /// @param undo writes the old name
    /// @throws RuntimeException if the new name could not be written
    public void move(
            Held held,
            PoolVolume from,
            PoolVolume to,
            Function<Reader, Batch> change,
            Function<Reader, Batch> undo) {
        setAside(held, from);
        write(change, undo, () -> finish(held, from, List.of(to)));
        finish(held, to, List.of(from));
    }

    /// Renames a snapshot in the database and in its pool, or rolls both back. It has a temporary
    /// name during the database write.
    ///
    /// @param held for the snapshot's row
    public void renameSnapshot(
            Held held,
            PoolVolume volume,
            String from,
            String to,
            Function<Reader, Batch> change,
            Function<Reader, Batch> undo) {
        new SnapshotFiles(volume).complete(from);
        volume.moveSnapshot(from, Purpose.MOVING.of(held.row()));
        write(change, undo, () -> finishSnapshot(held, volume, from));
        finishSnapshot(held, volume, to);
    }

    private void write(
            Function<Reader, Batch> change, Function<Reader, Batch> undo, Runnable takeBack) {
        try {
            database.change(change);
        } catch (RuntimeException refused) {
            try {
                database.change(undo);
                takeBack.run();
            } catch (RuntimeException uncertain) {
                refused.addSuppressed(uncertain);
            }
            throw refused;
        }
    }

    /// Deletes the database row and the files of a custom volume. The volume gets a temporary name
    /// before the row is deleted, so a new volume of the same name is not affected.
    ///
    /// @param known as in [UnknownData#discardKnown]
    /// @param deletion deletes the row
    public void remove(
            Held held,
            PoolVolume volume,
            Predicate<String> known,
            Function<Reader, Batch> deletion) {
        setAside(held, volume);
        try {
            database.change(deletion);
        } catch (ApiException refused) {
            finish(held, volume, List.of());
            throw refused;
        }
        UnknownData.discardKnown(
                aside(held.row(), volume), volume.name().name(), held.row(), known);
    }

    /// Completes a move: gives the temporary volume its final name and deletes leftover copies.
    /// Another volume that has that name is kept, since it is too late to refuse the move.
    ///
    /// @param place the volume's pool and name according to the database
    /// @param others its other possible sources and targets
    public void finish(Held held, PoolVolume place, Collection<PoolVolume> others) {
        var moved = aside(held.row(), place);
        if (moved.exists()) {
            if (place.exists()) {
                UnknownData.keep(place);
            }
            moved.moveTo(place);
        }
        var elsewhere =
                others.stream().filter(other -> !other.pool().equals(place.pool())).toList();
        if (!elsewhere.isEmpty() && place.exists()) {
            elsewhere.forEach(other -> aside(held.row(), other).delete());
        }
    }

    /// Completes the renaming of a snapshot, if it was interrupted.
    ///
    /// @param name the snapshot's name according to the database
    public void finishSnapshot(Held held, PoolVolume volume, String name) {
        volume.moveSnapshot(Purpose.MOVING.of(held.row()), name);
    }

    /// Commits a restore or refresh by giving the staged files the name from which recovery puts
    /// them in place. A user of the volume that comes later finds that name and waits; `unused`
    /// runs before and after the rename to find an earlier one.
    ///
    /// @param unused throws if the volume is in use, which leaves the files staged
    public static void commitRestore(PoolVolume staged, PoolVolume restored, Runnable unused) {
        unused.run();
        staged.moveTo(restored);
        try {
            unused.run();
        } catch (RuntimeException inUse) {
            restored.moveTo(staged);
            throw inUse;
        }
    }

    /// Returns the temporary name that a volume has during a move.
    public static PoolVolume aside(long row, PoolVolume volume) {
        return volume.temporary(Purpose.MOVING, row);
    }
}
