package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Wakes threads that wait for a change in the Raft group, such as a new leader or role.
final class GroupSignal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition told = lock.newCondition();
    private long count;

    void raise() {
        lock.lock();
        try {
            count++;
            told.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits for the next signal, at most for the given duration.
    void await(Duration duration) {
        awaitAfter(count(), duration);
    }

    /// Returns the number of signals so far.
    long count() {
        lock.lock();
        try {
            return count;
        } finally {
            lock.unlock();
        }
    }

    /// Waits, at most for the given duration, until the signal count differs from `seen`, an
    /// earlier result of [#count].
    void awaitAfter(long seen, Duration duration) {
        lock.lock();
        try {
            var left = duration.toNanos();
            while (seen == count && left > 0) {
                left = told.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the condition holds, checking it after each signal and at least every 20 ms.
    ///
    /// @return false if the deadline passed or the thread was interrupted
    boolean await(BooleanSupplier condition, Deadline deadline) {
        while (!condition.getAsBoolean()) {
            if (deadline.passed() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            await(deadline.atMost(Duration.ofMillis(20)));
        }
        return true;
    }
}
