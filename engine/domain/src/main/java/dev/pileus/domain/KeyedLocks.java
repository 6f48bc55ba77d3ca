package dev.pileus.domain;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// Serializes changes to an instance or volume on this member, with one fair lock per database id.
/// Safe for use by many threads.
public final class KeyedLocks {
    private final Map<Long, ReentrantLock> locks = new ConcurrentHashMap<>();
    private volatile Consumer<Held> afterJob = _ -> {};

    /// Sets the action that follows each successful job, before its lock is released. Nested jobs
    /// share the run of the outermost one.
    public void afterEachJob(Consumer<Held> action) {
        afterJob = action;
    }

    /// Runs the job while holding the lock of an instance or volume, waiting for the lock if
    /// necessary.
    ///
    /// @param row the instance's or volume's id in the database
    public <X extends Exception> void alone(long row, Job<X> job) throws X, InterruptedException {
        var lock = lock(row);
        lock.lockInterruptibly();
        try {
            run(lock, new Held(row), job);
        } finally {
            lock.unlock();
        }
    }

    /// Works as [#alone], but reports an interrupt as a 500 error and keeps the interrupt flag.
    public void aloneOrFail(long row, Job<RuntimeException> job) {
        try {
            alone(row, job);
        } catch (InterruptedException e) {
            throw Interrupts.failure("Interrupted");
        }
    }

    /// Runs the job under the lock of an instance or volume, but skips it if another thread holds
    /// or awaits that lock.
    public <X extends Exception> void unlessBusy(long row, Job<X> job)
            throws X, InterruptedException {
        var _ = within(row, Duration.ZERO, job);
    }

    /// Runs the job under the lock of an instance or volume if that lock becomes free in time, and
    /// returns whether it did.
    public <X extends Exception> boolean within(long row, Duration wait, Job<X> job)
            throws X, InterruptedException {
        var lock = lock(row);
        // Uses the timed `tryLock`, which unlike the untimed one honours fairness and does not
        // overtake waiting threads.
        if (!lock.tryLock(wait.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        try {
            run(lock, new Held(row), job);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Returns whether a thread holds the lock of the instance or volume at this moment.
    public boolean isBusy(long row) {
        return lock(row).isLocked();
    }

    private <X extends Exception> void run(ReentrantLock lock, Held held, Job<X> job)
            throws X, InterruptedException {
        job.run(held);
        if (lock.getHoldCount() == 1) {
            afterJob.accept(held);
        }
    }

    private ReentrantLock lock(long row) {
        return locks.computeIfAbsent(row, id -> new ReentrantLock(true));
    }

    /// Discards the lock of a row that has been deleted.
    public void forget(long row) {
        locks.remove(row);
    }

    /// Work that runs under a lock.
    @FunctionalInterface
    public interface Job<X extends Exception> {
        void run(Held held) throws X, InterruptedException;
    }

    /// Proof that the lock of an instance or volume is held. Valid until the job that received it
    /// ends.
    public static final class Held {
        private final long row;

        private Held(long row) {
            this.row = row;
        }

        /// Returns the database id of the locked instance or volume.
        public long row() {
            return row;
        }

        /// Returns a [Held] for the database id of a snapshot. A snapshot has no lock of its own:
        /// the held lock of its instance or volume covers it.
        public Held snapshot(long id) {
            return new Held(id);
        }
    }
}
