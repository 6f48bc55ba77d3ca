package dev.pileus.server;

import dev.pileus.base.ThisSystem;
import dev.pileus.client.login.OwnerOnlyDirectory;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The directory with all of a member's state, locked so that only one daemon uses it at a time.
final class StateDirectory implements AutoCloseable {
    /// The state directory's permissions, which let other users traverse it to reach the socket,
    /// but not list it.
    private static final String MODE = "rwx--x--x";

    private static final String SOCKET = "unix.socket";

    /// The longest socket path that Java accepts, in bytes; `struct sockaddr_un` has room for 108.
    private static final int LONGEST_SOCKET = 106;

    private final Path path;
    private final FileChannel lock;

    private StateDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /// Creates the directory if it is missing, and locks it.
    ///
    /// @throws IOException if it cannot be used, or another daemon uses it
    static StateDirectory open(Path path) throws IOException {
        requireShort(path.resolve(SOCKET));
        try {
            FileModes.createDirectory(path, MODE);
            if (ThisSystem.isWindows()) {
                restrictToOwner(path);
            }
        } catch (FileSystemException e) {
            var reason = e.getReason() == null ? "it cannot be made" : e.getReason();
            throw new IOException("cannot keep anything in " + path + ": " + reason, e);
        }
        var file = path.resolve("daemon.lock");
        var lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() != null) {
                return new StateDirectory(path, lock);
            }
        } catch (OverlappingFileLockException sameProcess) {
            // Another daemon in this JVM holds the lock; falls through to the "another daemon runs"
            // error.
        }
        lock.close();
        throw new IOException("another daemon runs in " + path);
    }

    /// Protects the keys, the database and the port file by an access list, which they inherit.
    private static void restrictToOwner(Path path) throws IOException {
        if (!Files.getFileStore(path).supportsFileAttributeView("acl")) {
            throw new IOException(
                    path + " is on a drive without access lists: choose one with NTFS");
        }
        OwnerOnlyDirectory.createFor(path.resolve(SOCKET));
    }

    private static void requireShort(Path socket) throws IOException {
        var length = socket.toString().getBytes(StandardCharsets.UTF_8).length;
        if (length > LONGEST_SOCKET && !ThisSystem.isWindows()) {
            throw new IOException(
                    "the path of the socket %s has %d bytes, and the system allows %d: choose a state directory with a shorter path"
                            .formatted(socket, length, LONGEST_SOCKET));
        }
    }

    Path socket() {
        return path.resolve(SOCKET);
    }

    /// Returns the database directory, creating it with mode 0700 if it is missing.
    Path databases() throws IOException {
        return FileModes.createPrivateDirectories(path.resolve("database"));
    }

    /// Returns the scratch directory, after deleting the files that an earlier daemon left in it.
    Path scratch() throws IOException {
        var scratch = Files.createDirectories(path.resolve("scratch"));
        try (var staleCopies = Files.newDirectoryStream(scratch)) {
            for (var leftover : staleCopies) {
                Files.delete(leftover);
            }
        }
        return scratch;
    }

    Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
