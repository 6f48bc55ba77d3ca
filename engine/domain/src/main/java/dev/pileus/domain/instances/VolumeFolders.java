package dev.pileus.domain.instances;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/// Creates, copies, moves and deletes volume directories on this member. Failures are thrown as
/// [dev.pileus.api.ApiException].
public interface VolumeFolders {
    /// Creates an empty directory that container users can traverse, replacing an existing one.
    void make(Path folder);

    /// Copies a directory recursively, preserving owners, modes, links, attributes and devices.
    ///
    /// @param to must not exist; a partial copy is removed on failure
    void copy(Path from, Path to) throws InterruptedException;

    /// Renames a directory within its pool.
    void move(Path from, Path to);

    /// Renames a directory if it exists, replacing any existing target.
    default void moveIfThere(Path from, Path to) {
        if (exists(from)) {
            delete(to);
            move(from, to);
        }
    }

    /// Deletes directories recursively, ignoring missing ones. Their paths are released at once, so
    /// a directory created there meanwhile is not affected. Failed deletions are retried later.
    void delete(Path... gone);

    /// Completes the deletions in a pool that a previous daemon left unfinished.
    void finishDeletions(Path pool);

    boolean exists(Path folder);

    /// Returns the entries of a directory, or an empty list if it does not exist.
    List<Path> list(Path folder);

    /// Streams directories between members, preserving owners, modes, links, attributes and
    /// devices. A stream ends with a checksum, so that the receiver detects truncation and
    /// corruption. Failures are thrown as [dev.pileus.api.ApiException].
    interface FolderStreams {
        /// Opens a stream of the directory, which the caller must close. The stream fails before
        /// its end if part of the directory is unreadable.
        InputStream read(Path folder);

        /// Creates a directory from such a stream and syncs it to disk. A failure may leave a
        /// partial directory.
        ///
        /// @param folder must not exist
        void receive(InputStream stream, Path folder);

        /// Returns the total size of the accessible files in bytes, as an estimate for progress
        /// reports.
        long size(Path folder);
    }

    /// Locates the storage pools on this member.
    @FunctionalInterface
    interface PoolFolders {
        /// Returns the directory of a pool.
        ///
        /// @throws dev.pileus.api.ApiException if the pool is missing or unusable
        Path place(String pool);
    }
}
