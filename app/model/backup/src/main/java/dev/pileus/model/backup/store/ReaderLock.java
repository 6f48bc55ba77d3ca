package dev.pileus.model.backup.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps retention from deleting backups while a restore or verification reads their store. Readers
/// share a file lock, which the system releases when their process ends. Thread-safe.
public final class ReaderLock {
    private static final Logger LOG = LoggerFactory.getLogger(ReaderLock.class);
    private static final Map<Path, ReaderLock> FOLDERS = new ConcurrentHashMap<>();

    private final Path file;

    /// The one channel of this process's readers, since closing a second would release the lock.
    private Optional<FileChannel> shared = Optional.empty();

    private int readers;

    /// Work that must not overlap with a reader.
    public interface Removal {
        void run() throws IOException;
    }

    private ReaderLock(Path folder) {
        file = folder.resolve(".pileus.readers");
    }

    public static ReaderLock of(Path folder) throws IOException {
        return FOLDERS.computeIfAbsent(folder.toRealPath(), ReaderLock::new);
    }

    /// Takes the lock for reading. Goes on without it if it is unavailable, as on a read-only disk.
    static BackupStore.Lock hold(Path folder) {
        try {
            return of(folder).share();
        } catch (IOException e) {
            LOG.info("Reading {} without a lock: {}", folder, e.toString());
            return () -> {};
        }
    }

    /// Does the work while new readers wait; returns false instead if there is a reader.
    public synchronized boolean withoutReaders(Removal work) throws IOException {
        if (readers > 0) {
            return false;
        }
        try (var channel = open(StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                return false;
            }
            work.run();
            return true;
        }
    }

    private synchronized BackupStore.Lock share() throws IOException {
        if (readers++ == 0) {
            try {
                shared = Optional.of(open(StandardOpenOption.READ));
                shared.get().lock(0, Long.MAX_VALUE, true);
            } catch (IOException e) {
                release();
                throw e;
            }
        }
        return this::release;
    }

    private synchronized void release() {
        try {
            if (--readers == 0 && shared.isPresent()) {
                shared.get().close();
            }
        } catch (IOException e) {
            LOG.warn("Cannot close {}: {}", file, e.toString());
        }
    }

    private FileChannel open(StandardOpenOption mode) throws IOException {
        OwnerFiles.touch(file);
        return FileChannel.open(file, mode);
    }
}
