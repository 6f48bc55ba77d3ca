package dev.pileus.base;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Limits many short waits with one timer, which is set only for the earliest deadline and never
/// cancelled. A timed wait of a virtual thread would wake the JDK's timer thread twice.
/// Thread-safe.
public final class SharedTimer {

    private final IdentityHashMap<CompletableFuture<?>, Deadline> waiting = new IdentityHashMap<>();
    private @Nullable Deadline alarm;

    /// Works as [CompletableFuture#get(long, TimeUnit)].
    public <T> T await(CompletableFuture<T> future, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!Thread.currentThread().isVirtual()) {
            return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
        var copy = future.copy();
        add(copy, Deadline.in(timeout));
        try {
            return copy.get();
        } catch (CancellationException expired) {
            return future.get(0, TimeUnit.NANOSECONDS);
        } finally {
            remove(copy);
        }
    }

    private synchronized void add(CompletableFuture<?> wait, Deadline deadline) {
        waiting.put(wait, deadline);
        setAlarm(deadline);
    }

    private synchronized void remove(CompletableFuture<?> wait) {
        waiting.remove(wait);
    }

    private void setAlarm(Deadline deadline) {
        if (alarm == null || deadline.nanos() - alarm.nanos() < 0) {
            alarm = deadline;
            CompletableFuture.delayedExecutor(
                            deadline.left().toNanos(),
                            TimeUnit.NANOSECONDS,
                            Thread::startVirtualThread)
                    .execute(() -> expire(deadline));
        }
    }

    private synchronized void expire(Deadline due) {
        if (!due.equals(alarm)) {
            return; // an earlier alarm has replaced this one
        }
        alarm = null;
        waiting.forEach((wait, deadline) -> {
            if (deadline.passed()) {
                wait.cancel(false);
            } else {
                setAlarm(deadline);
            }
        });
    }
}
