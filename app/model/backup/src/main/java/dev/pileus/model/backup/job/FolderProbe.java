package dev.pileus.model.backup.job;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/// Looks at files in folders that may hang, as a lost NFS mount does. Such a call cannot be
/// interrupted and would occupy the carrier of a virtual thread, so it gets a platform thread, and
/// the folder is left alone until that returns.
final class FolderProbe {
    static final FolderProbe SHARED = new FolderProbe(Duration.ofSeconds(5));

    private final Duration patience;
    private final Map<String, Future<Boolean>> overdue = new ConcurrentHashMap<>();

    FolderProbe(Duration patience) {
        this.patience = patience;
    }

    /// Returns whether all checks pass; one that throws does not.
    ///
    /// @throws TimeoutException if a single check takes too long, or the caller is interrupted
    boolean passes(String folder, List<Callable<Boolean>> checks) throws TimeoutException {
        overdue.values().removeIf(Future::isDone);
        if (overdue.containsKey(folder)) {
            throw new TimeoutException(folder);
        }
        var advanced = new AtomicBoolean();
        var work =
                new FutureTask<>(() -> {
                    for (var check : checks) {
                        if (!check.call()) {
                            return false;
                        }
                        advanced.set(true);
                    }
                    return true;
                });
        Thread.ofPlatform().name("backup-folder").daemon().start(work);
        while (true) {
            try {
                return work.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException unreadable) {
                return false;
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
                throw new TimeoutException(folder);
            } catch (TimeoutException slow) {
                if (!advanced.getAndSet(false)) {
                    overdue.put(folder, work);
                    throw slow;
                }
            }
        }
    }
}
