package dev.pileus.scriptlet;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Runs scriptlets on threads of their own, with a time limit.
///
/// These are platform threads, since a busy virtual thread would block its carrier thread for all
/// other work. At most three run at once in a process, since each may use its whole memory budget.
public final class ScriptletThreads {
    private static final int MOST_AT_ONCE = 3;
    private static final long STACK_BYTES = 2L << 20;
    private static final Duration LONGEST_QUEUEING = Duration.ofMinutes(1);
    private static final Semaphore TURNS = new Semaphore(MOST_AT_ONCE, true);

    private ScriptletThreads() {}

    /// Runs a task on a scriptlet thread, and returns its result or rethrows its exception.
    ///
    /// @param limit counts from the start of the task, not while it waits for a free thread
    /// @throws ScriptletException if the time is up or the calling thread is interrupted; the task
    ///   is then interrupted
    public static <T> T call(Duration limit, Supplier<T> task) {
        var future = new FutureTask<>(task::get);
        try {
            if (!TURNS.tryAcquire(LONGEST_QUEUEING.toMillis(), TimeUnit.MILLISECONDS)) {
                throw cancelled("too many scriptlets are running");
            }
            start(future);
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw cancelled("Request finished");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw cancelled("Request finished");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException thrown
                    ? thrown
                    : new IllegalStateException(e);
        } finally {
            future.cancel(true);
        }
    }

    private static void start(Runnable task) {
        Thread.ofPlatform()
                .name("scriptlet")
                .daemon()
                .stackSize(STACK_BYTES)
                .start(() -> {
                    try {
                        task.run();
                    } finally {
                        TURNS.release();
                    }
                });
    }

    private static ScriptletException cancelled(String reason) {
        return new ScriptletException(
                ScriptletException.Kind.STOPPED,
                "Failed to run: Starlark computation cancelled: " + reason,
                null);
    }
}
