package dev.pileus.model.cluster;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Limits the wait for blocking work that has no timeout of its own.
public final class TimeLimit {

    private TimeLimit() {}

    /// Runs the work on its own thread, which is interrupted when the wait ends.
    ///
    /// @throws IllegalStateException with the cause, if the work throws a checked exception
    public static <T> T call(Duration limit, Callable<T> work)
            throws InterruptedException, TimeoutException {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().name("time-limited").start(task);
        try {
            return task.get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed.getCause());
        } finally {
            task.cancel(true);
        }
    }
}
