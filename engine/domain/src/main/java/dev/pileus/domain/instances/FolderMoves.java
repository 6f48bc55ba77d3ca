package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// Moves the directories of an instance, volume or snapshot that is renamed or changes its pool,
/// without losing data if the member crashes or the cluster loses its quorum.
///
/// The directories are first renamed to temporary names based on the row ID, and get their new
/// paths once the database has the new name. A failed write may still have been committed, for
/// example if the quorum is lost before the reply. The directories then keep their temporary names
/// until the outcome is known, and [#finish] moves them to the paths that the database names.
/// Thread-safe.
public final class FolderMoves {
    private static final String ASIDE = ".moving.";

    private final Database database;
    private final VolumeFolders folders;

    public FolderMoves(Database database, VolumeFolders folders) {
        this.database = database;
        this.folders = folders;
    }

    /// Renames directories to their temporary names, so that they cannot change before the move.
    ///
    /// @param held the lock of the object that owns them
    /// @param from their current paths; missing ones are skipped
    public void setAside(Held held, List<Path> from) {
        from.forEach(folder -> folders.moveIfThere(folder, aside(held.row(), folder)));
    }

    /// Copies directories to temporary names in another pool, in preparation for [#move]. On
    /// failure, deletes the copies and restores the originals.
    ///
    /// @param from their original paths, even if already set aside; the first directory must exist
    /// @param to their paths in the other pool, in the same order
    public void copy(Held held, List<Path> from, List<Path> to) throws InterruptedException {
        try {
            for (var i = 0; i < from.size(); i++) {
                var aside = aside(held.row(), from.get(i));
                var source = folders.exists(aside) ? aside : from.get(i);
                folders.delete(aside(held.row(), to.get(i)));
                if (i == 0 || folders.exists(source)) {
                    folders.copy(source, aside(held.row(), to.get(i)));
                }
            }
        } catch (RuntimeException | InterruptedException e) {
            takeBack(held, from, to);
            throw e;
        }
    }

    /// Writes the new name to the database and moves the directories, or rolls both back.
    ///
    /// @param to their new paths; directories in another pool must have been copied before
    /// @param change writes the new name
    /// @param undo writes the old name
    /// @throws RuntimeException if the new name could not be written
    public void move(
            Held held,
            List<Path> from,
            List<Path> to,
            Function<Reader, Batch> change,
            Function<Reader, Batch> undo) {
        setAside(held, from);
        try {
            database.change(change);
        } catch (RuntimeException refused) {
            try {
                database.change(undo);
                takeBack(held, from, to);
            } catch (RuntimeException uncertain) {
                refused.addSuppressed(uncertain);
            }
            throw refused;
        }
        finish(held, to, List.of(from));
    }

    /// Deletes an object's row and directories. The directories are renamed before the name is
    /// released, so a new object of that name is not affected.
    ///
    /// @param deletion deletes the row
    public void remove(Held held, List<Path> from, Function<Reader, Batch> deletion) {
        setAside(held, from);
        try {
            database.change(deletion);
        } catch (ApiException refused) {
            finish(held, from, List.of());
            throw refused;
        }
        folders.delete(asides(held.row(), from));
    }

    private void takeBack(Held held, List<Path> from, List<Path> to) {
        finish(held, from, List.of(to));
    }

    /// Returns whether a move was interrupted or is in progress.
    ///
    /// @param places the possible source and target paths of the directories
    public boolean isUnfinished(long row, Collection<List<Path>> places) {
        return places.stream()
                .flatMap(List::stream)
                .anyMatch(folder -> folders.exists(aside(row, folder)));
    }

    /// Completes a move: renames the temporary directories to their final paths and deletes
    /// leftover copies.
    ///
    /// @param place the directories' paths according to the database
    /// @param others their other possible source and target paths
    public void finish(Held held, List<Path> place, Collection<List<Path>> others) {
        place.reversed().forEach(folder -> folders.moveIfThere(aside(held.row(), folder), folder));
        if (folders.exists(place.getFirst())) {
            others.forEach(other -> folders.delete(asides(held.row(), other)));
        }
    }

    /// Returns the temporary paths that directories have during a move, in reverse order.
    public static Path[] asides(long row, List<Path> places) {
        return places.reversed().stream().map(folder -> aside(row, folder)).toArray(Path[]::new);
    }

    /// Lists the temporary directories, named `.PURPOSE.ROW`, in a directory of a pool.
    ///
    /// @param folder such as `containers`
    public List<Aside> leftIn(Path folder) {
        return folders.list(folder).stream()
                .filter(path -> name(path).matches("\\.[a-z]+\\.\\d+"))
                .map(path -> new Aside(path, row(name(path))))
                .toList();
    }

    private static long row(String name) {
        return Long.parseLong(name.substring(name.lastIndexOf('.') + 1));
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /// A directory that has a temporary name.
    ///
    /// @param row the row ID of the object that owns it
    public record Aside(Path folder, long row) {}

    /// Returns the temporary path that a directory has during a move.
    public static Path aside(long row, Path folder) {
        return folder.resolveSibling(ASIDE + row);
    }
}
