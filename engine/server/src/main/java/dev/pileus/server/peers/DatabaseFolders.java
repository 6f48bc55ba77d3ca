package dev.pileus.server.peers;

import dev.pileus.base.DirectoryTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/// Manages the directory of the cluster's database on this member, and the backup of its previous
/// database during a join.
public final class DatabaseFolders {
    private final Path current;
    private final Path before;
    private final Path leaving;

    /// Derives the paths of the cluster's database, its backup during a join, and the marker file
    /// for leaving.
    ///
    /// @param databases the parent directory of all databases of this member
    DatabaseFolders(Path databases) {
        this.current = databases.resolve("global");
        this.before = databases.resolve("global.before");
        this.leaving = databases.resolve("leaving");
    }

    Path current() {
        return current;
    }

    /// Returns the path for the backup taken before this member follows a recovered database.
    Path beforeFollowing(UUID group) {
        return current.resolveSibling("global.before-" + group);
    }

    /// Returns the file that counts this member's starts.
    public Path starts() {
        return current.resolveSibling("starts");
    }

    /// Returns whether a daemon exit interrupted a join.
    boolean isJoinUnfinished() {
        return Files.exists(before);
    }

    /// Renames the current database to a backup, from which a failed join restores it.
    public void setAside() {
        move(current, before);
    }

    /// Writes a marker file, so that leaving the cluster is completed at the next start if the
    /// daemon exits midway.
    public void beginLeaving() {
        try {
            Files.writeString(leaving, "");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + leaving, e);
        }
    }

    boolean isLeavingUnfinished() {
        return Files.exists(leaving);
    }

    /// Deletes the marker file that records an unfinished departure from the cluster, once the
    /// member has left.
    public void endLeaving() {
        DirectoryTree.deleteUnchecked(leaving);
    }

    /// Replaces the current database with the backup. Does nothing without a backup, since the
    /// current database is then the only one.
    public void bringBack() {
        if (Files.exists(before)) {
            DirectoryTree.deleteUnchecked(current);
            move(before, current);
        }
    }

    /// Deletes the backup after a successful join. It is renamed first, so that a daemon exit
    /// cannot leave half a backup for the next start to restore.
    public void forgetOld() {
        var discarded = before.resolveSibling("global.discarded");
        DirectoryTree.deleteUnchecked(discarded);
        move(before, discarded);
        DirectoryTree.deleteUnchecked(discarded);
    }

    public void deleteCurrent() {
        DirectoryTree.deleteUnchecked(current);
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot rename " + from, e);
        }
    }
}
