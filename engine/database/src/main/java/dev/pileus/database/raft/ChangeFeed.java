package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.TableListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes table changes: directly to local listeners, and to other members when they poll.
final class ChangeFeed {
    /// The wildcard that marks every table as changed, as after a snapshot was restored or the
    /// change history has overflowed.
    static final Set<String> EVERYTHING = Set.of("*");

    private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);
    private static final int HISTORY = 512;

    private final List<TableListener> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Change> history = new ArrayDeque<>();

    /// Changes up to this log index are not in the history.
    private long unknownUpTo = -1;

    private long newest = -1;

    ChangeSubscription watch(TableListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// Resets the history for a newly opened replica, whose earlier changes are unknown.
    ///
    /// @param index the last log entry that the replica has applied
    void begin(long index) {
        lock.lock();
        try {
            forgetUpTo(index);
        } finally {
            lock.unlock();
        }
    }

    /// Records a change and notifies the listeners of its tables and any waiting polls.
    ///
    /// @param index the log entry that brought the change
    void publish(long index, Set<String> tables) {
        if (tables.isEmpty()) {
            return;
        }
        lock.lock();
        try {
            if (tables.equals(EVERYTHING)) {
                forgetUpTo(index);
            } else {
                remember(new Change(index, tables));
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        for (var listener : listeners) {
            if (concerns(listener, tables)) {
                publish(listener);
            }
        }
    }

    /// Returns the log index of the latest change known to this member.
    long newest() {
        lock.lock();
        try {
            return newest;
        } finally {
            lock.unlock();
        }
    }

    /// Returns the changes after a log index, waiting until the deadline if there are none yet.
    Changes since(long index, Deadline deadline) throws InterruptedException {
        lock.lock();
        try {
            var left = deadline.left().toNanos();
            while (newest <= index && left > 0) {
                left = changed.awaitNanos(left);
            }
            return new Changes(Math.max(newest, index), collect(index));
        } finally {
            lock.unlock();
        }
    }

    private void remember(Change change) {
        newest = Math.max(newest, change.index());
        history.addLast(change);
        if (history.size() > HISTORY) {
            unknownUpTo = history.removeFirst().index();
        }
    }

    private void forgetUpTo(long index) {
        newest = Math.max(newest, index);
        unknownUpTo = newest;
        history.clear();
    }

    private Set<String> collect(long index) {
        if (index < unknownUpTo) {
            return EVERYTHING;
        }
        var tables = new HashSet<String>();
        for (var change : history) {
            if (change.index() > index) {
                tables.addAll(change.tables());
            }
        }
        return tables;
    }

    /// Notifies a listener and logs its exceptions, which must not count as database failures.
    private static void publish(TableListener listener) {
        try {
            listener.changed();
        } catch (RuntimeException e) {
            LOG.error("A listener for changes of {} failed", listener.tables(), e);
        }
    }

    private static boolean concerns(TableListener listener, Set<String> tables) {
        return tables.equals(EVERYTHING) || listener.tables().stream().anyMatch(tables::contains);
    }

    private record Change(long index, Set<String> tables) {
        private Change {
            tables = Set.copyOf(tables);
        }
    }

    /// The result of a poll for changes.
    ///
    /// @param upTo the log index to pass to the next poll
    /// @param tables the changed tables; empty if the poll timed out
    record Changes(long upTo, Set<String> tables) {
        Changes {
            tables = Set.copyOf(tables);
        }
    }
}
