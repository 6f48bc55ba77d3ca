package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.apache.ratis.util.FileUtils;

/// The folder of a replicated database: `identity`, `live/` (the replica) and `raft/` (Ratis' log
/// and snapshots). The live file is kept outside Ratis' storage, because installing a snapshot
/// replaces the whole snapshot folder.
record DatabaseFolder(Path root) {
    private static final String UNFINISHED = "unfinished";

    /// The free disk space, in bytes, that a halted replica needs to resume: enough for two Raft
    /// log segments.
    private static final long ROOM = 16L << 20;

    /// Returns the folder of the live file, creating it if necessary.
    Path prepareLive() {
        try {
            return Files.createDirectories(live());
        } catch (IOException e) {
            throw new DatabaseException("cannot prepare " + live() + ": " + e.getMessage(), e);
        }
    }

    /// Returns the folder in which Ratis keeps a group's log and snapshots.
    Path raft(UUID group) {
        return root.resolve("raft").resolve(group.toString());
    }

    /// Returns whether the file system has enough free space to resume writing.
    boolean hasRoom() {
        try {
            return Files.getFileStore(root).getUsableSpace() > ROOM;
        } catch (IOException e) {
            return false;
        }
    }

    private Path live() {
        return root.resolve("live");
    }

    /// Prepares an empty folder for a new database and marks it as unfinished. Deletes the
    /// leftovers of an interrupted attempt.
    ///
    /// @throws DatabaseException if the folder holds a database or any other file
    void create() {
        try {
            Files.createDirectories(root);
            if (Files.exists(root.resolve(UNFINISHED))) {
                deleteReplica();
                Files.deleteIfExists(root.resolve("identity"));
            }
            try (var there = Files.list(root)) {
                if (there.anyMatch(path -> !isMarkerFile(path))) {
                    throw new DatabaseException(
                            root + " holds something already, and is left as it is");
                }
            }
            Files.writeString(root.resolve(UNFINISHED), "");
        } catch (IOException e) {
            throw new DatabaseException("cannot prepare " + root + ": " + e.getMessage(), e);
        }
    }

    /// Marks the new database as complete.
    void finish() {
        try {
            Files.deleteIfExists(root.resolve(UNFINISHED));
        } catch (IOException e) {
            throw new DatabaseException("cannot finish " + root + ": " + e.getMessage(), e);
        }
    }

    private static boolean isMarkerFile(Path path) {
        return path.endsWith(UNFINISHED) || path.endsWith(FolderLock.FILE);
    }

    boolean isUnfinished() {
        return Files.exists(root.resolve(UNFINISHED));
    }

    /// Removes this member's copy of the data, as when it becomes a spare.
    void deleteReplica() {
        try {
            FileUtils.deleteFully(live());
            FileUtils.deleteFully(root.resolve("raft"));
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot delete the replica in " + root + ": " + e.getMessage(), e);
        }
    }

    /// An exclusive file lock on a database's folder. The operating system releases it when the
    /// process exits, even after a crash.
    static final class FolderLock implements AutoCloseable {
        static final String FILE = "in-use";

        private final FileChannel channel;

        private FolderLock(FileChannel channel) {
            this.channel = channel;
        }

        /// Takes the exclusive lock on a database folder.
        ///
        /// @throws DatabaseException if a daemon or an offline repair holds the lock
        static FolderLock take(Path folder) {
            try {
                var channel =
                        FileChannel.open(
                                folder.resolve(FILE),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                if (isLocked(channel)) {
                    return new FolderLock(channel);
                }
                channel.close();
            } catch (IOException e) {
                throw new DatabaseException("cannot use " + folder + ": " + e.getMessage(), e);
            }
            throw new DatabaseException(folder + " is in use by a running daemon");
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new DatabaseException("cannot give up the lock: " + e.getMessage(), e);
            }
        }

        private static boolean isLocked(FileChannel channel) throws IOException {
            try {
                return channel.tryLock() != null;
            } catch (OverlappingFileLockException e) {
                return false;
            }
        }
    }
}
