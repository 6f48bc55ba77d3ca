package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException.NoLeaderException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// How far a replica has come in the log; others wait for it.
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

    /// The replica comes no further: nobody waits for it any more.
    void end() {
        lock.lock();
        try {
            ended = true;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// @throws NoLeaderException if the replica does not come so far in time, or ends before
    void await(long wanted, Deadline deadline) {
        if (!tryAwait(wanted, deadline)) {
            throw new NoLeaderException(
                    "this member's replica is at entry %d and did not reach entry %d"
                            .formatted(index, wanted));
        }
    }

    /// Returns whether the replica has reached an entry by the deadline.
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
