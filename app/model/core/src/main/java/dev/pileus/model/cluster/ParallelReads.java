package dev.pileus.model.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// Runs blocking reads side by side, a limited number at a time.
public final class ParallelReads {
    private ParallelReads() {}

    /// Calls `work` for every item, and returns when all calls have ended.
    ///
    /// @throws InterruptedException after the calls in progress were interrupted
    public static <T> void forEach(Collection<T> items, int atOnce, Consumer<T> work)
            throws InterruptedException {
        var turns = new Semaphore(atOnce);
        var calls = new ArrayList<Future<?>>();
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (var item : items) {
                turns.acquire();
                calls.add(
                        threads.submit(() -> {
                            try {
                                work.accept(item);
                            } finally {
                                turns.release();
                            }
                        }));
            }
            for (var call : calls) {
                call.get();
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(failed.getCause());
        } finally {
            threads.shutdownNow();
        }
    }
}
