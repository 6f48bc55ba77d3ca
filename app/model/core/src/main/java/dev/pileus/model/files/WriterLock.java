package dev.pileus.model.files;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file lock that allows one writer of a file or folder. The operating system releases it when
/// its process ends.
public final class WriterLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriterLock.class);

    /// The lock files that this process holds. They must not be opened twice, since closing a
    /// second channel on a file would release its lock.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private @Nullable FileChannel held;

    public WriterLock(Path file) {
        this.file = file;
    }

    /// Tries to take the lock; returns false if another writer holds it.
    public boolean acquire() throws IOException {
        if (held != null) {
            return true;
        }
        if (!HELD.add(file)) {
            return false;
        }
        try {
            var channel = open();
            try {
                held = channel.tryLock() == null ? null : channel;
            } finally {
                if (held == null) {
                    channel.close();
                }
            }
            return held != null;
        } finally {
            if (held == null) {
                HELD.remove(file);
            }
        }
    }

    /// Returns whether the lock's file was deleted, so that another writer could lock a new one.
    public boolean isLost() {
        return held != null && Files.notExists(file);
    }

    /// Releases the lock, which may be acquired again.
    @Override
    public void close() {
        if (held == null) {
            return;
        }
        try {
            held.close();
        } catch (IOException failed) {
            LOG.warn("Cannot close {}: {}", file, failed.toString());
        }
        held = null;
        HELD.remove(file);
    }

    private FileChannel open() throws IOException {
        if (Files.notExists(file.resolveSibling("."))) {
            DurableFiles.closeDirectory(file);
        }
        var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return FileChannel.open(file, options);
        }
        var ownerOnly = PosixFilePermissions.fromString("rw-------");
        return FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(ownerOnly));
    }
}
