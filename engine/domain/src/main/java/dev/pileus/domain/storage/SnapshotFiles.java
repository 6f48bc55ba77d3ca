package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import java.util.List;
import java.util.regex.Pattern;

/// Adds and deletes the files of one volume's snapshots together with their rows. The caller holds
/// the volume's lock.
///
/// While a row is written or deleted, the files have the name `.pending-NAME`. Only that name lets
/// recovery delete a snapshot that has no row; any other may be newer than the database.
public record SnapshotFiles(PoolVolume volume) {
    private static final String PENDING = ".pending-";
    private static final Pattern TEMPORARY =
            Pattern.compile("\\.pending-.+|\\.(moving|snapshot)\\.\\d+");

    /// Creates the files of one snapshot under the given name.
    @FunctionalInterface
    public interface Taking {
        void run(String name) throws InterruptedException;
    }

    /// Creates a snapshot whose name the database has found free. An unknown snapshot of that name
    /// is kept under another, since a refusal would end the scheduled snapshots.
    ///
    /// @param record writes the complete row
    public void add(String name, Taking take, Runnable record) throws InterruptedException {
        take.run(PENDING + name);
        UnknownData.keepSnapshot(volume, name);
        record.run();
        volume.moveSnapshot(PENDING + name, name);
    }

    /// Deletes a snapshot. If `forget` fails, the files keep their name. If its outcome is unknown,
    /// they stay pending for [#recover].
    ///
    /// @param forget deletes the row
    public void delete(String name, Runnable forget) {
        var renamed = markPending(name);
        try {
            forget.run();
        } catch (RuntimeException e) {
            if (!(e instanceof NoLeaderException)) {
                complete(name);
            }
            throw e;
        }
        volume.deleteSnapshot(renamed ? PENDING + name : name);
    }

    private boolean markPending(String name) {
        try {
            volume.moveSnapshot(name, PENDING + name);
            return true;
        } catch (ApiException e) {
            // A full pool may refuse a rename, and still allow the deletion.
            return false;
        }
    }

    /// Returns whether a snapshot's files are among those listed, under its name or as pending.
    public static boolean isAmong(List<String> present, String name) {
        return present.contains(name) || present.contains(PENDING + name);
    }

    /// Gives a snapshot that has a row its name, if an interruption has left its files pending.
    void complete(String name) {
        if (!volume.snapshots().contains(name)) {
            volume.moveSnapshot(PENDING + name, name);
        }
    }

    /// Resolves the temporary snapshots that are left after [VolumeMoves#finishSnapshot].
    ///
    /// @param known the names of the complete rows
    public void recover(List<String> known) {
        var present = volume.snapshots();
        known.stream().filter(name -> present.contains(PENDING + name)).forEach(this::complete);
        for (var name : volume.snapshots()) {
            if (isDisposable(name)) {
                volume.deleteSnapshot(name);
            } else if (isTemporary(name)) {
                UnknownData.keepSnapshot(volume, name);
            }
        }
    }

    /// Checks that a move, which deletes its source, takes all snapshots along.
    ///
    /// @param moved the names of the complete rows
    /// @throws ApiException 409
    public void requireOnly(List<String> moved) {
        for (var name : volume.snapshots()) {
            if (!moved.contains(name) && !isTemporary(name)) {
                throw new ApiException(
                        409,
                        "The move would lose the snapshot %s, which the database does not know. Save that data and remove it from storage pool \"%s\", or make a copy instead"
                                .formatted(volume.location(name), volume.pool()));
            }
        }
    }

    /// Returns whether a snapshot's name marks work that is in progress or needs [#recover].
    public static boolean isTemporary(String name) {
        return TEMPORARY.matcher(name).matches();
    }

    /// Returns whether a snapshot's name is a temporary one under which it cannot be the only copy.
    static boolean isDisposable(String name) {
        return isTemporary(name) && !name.startsWith(".moving.");
    }
}
