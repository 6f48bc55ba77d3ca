package dev.pileus.runtime.storage;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Serializes the work on one mount point among the threads of this process. The locks are
/// reentrant, and static because a volume driver is created anew for each use.
public final class PathLocks {
    private static final Map<Path, Entry> LOCKS = new ConcurrentHashMap<>();

    private PathLocks() {}

    private record Entry(ReentrantLock lock, int users) {}

    public static <T> T call(Path path, Supplier<T> work) {
        var lock =
                LOCKS.merge(
                                path,
                                new Entry(new ReentrantLock(), 1),
                                (present, _) -> new Entry(present.lock(), present.users() + 1))
                        .lock();
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
            LOCKS.computeIfPresent(
                    path,
                    (_, entry) ->
                            entry.users() == 1 ? null : new Entry(entry.lock(), entry.users() - 1));
        }
    }

    public static void run(Path path, Runnable work) {
        call(
                path,
                () -> {
                    work.run();
                    return path;
                });
    }
}
