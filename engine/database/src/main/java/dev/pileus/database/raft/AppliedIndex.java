package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException.NoLeaderException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The index of the last log entry that a replica has applied. Threads can wait for it to advance.
final class AppliedIndex {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile long index;
    private boolean ended;

    AppliedIndex(long index) {
        this.index = index;
    }

    long index() {
        return index;
    }

    void advance(long to) {
        lock.lock();
        try {
            index = Math.max(index, to);
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Releases current and future waiters, because the replica is closing.
    void end() {
        lock.lock();
        try {
            ended = true;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the replica has applied the log entry with the given index.
    ///
    /// @throws NoLeaderException if the replica does not reach the index in time, or closes first
    void await(long wanted, Deadline deadline) {
        if (!tryAwait(wanted, deadline)) {
            throw new NoLeaderException(
                    "this member's replica is at entry %d and did not reach entry %d"
                            .formatted(index, wanted));
        }
    }

    /// Waits until the replica has applied a log entry, and returns false if the deadline passes or
    /// the replica closes first.
    boolean tryAwait(long wanted, Deadline deadline) {
        if (index >= wanted) {
            return true;
        }
        lock.lock();
        try {
            while (index < wanted && !ended && !deadline.passed()) {
                advanced.awaitNanos(deadline.left().toNanos());
            }
            return index >= wanted;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoLeaderException("interrupted while waiting for entry " + wanted, e);
        } finally {
            lock.unlock();
        }
    }
}
