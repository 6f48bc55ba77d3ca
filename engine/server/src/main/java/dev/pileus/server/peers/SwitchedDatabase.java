package dev.pileus.server.peers;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.Query;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.raft.ReplicatedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/// The cluster's database as used by this member's services. Joining or leaving a cluster replaces
/// the underlying database while requests continue: calls in progress finish on the old one, and
/// later calls wait for the new one. Thread-safe.
public final class SwitchedDatabase implements Database {
    private final Map<TableListener, ChangeSubscription> listeners = new ConcurrentHashMap<>();
    private final ReentrantReadWriteLock exchange = new ReentrantReadWriteLock();
    private final List<Runnable> leadership = new CopyOnWriteArrayList<>();
    private ReplicatedDatabase current;

    SwitchedDatabase(ReplicatedDatabase first) {
        this.current = first;
    }

    /// Returns the current underlying database.
    public ReplicatedDatabase current() {
        return using(() -> current);
    }

    /// Closes the underlying database and replaces it, carrying all listeners over.
    ///
    /// @param open opens the new database once the old one is closed; if it throws, none is open
    ///   until another call to this method succeeds
    public void change(Supplier<ReplicatedDatabase> open) {
        exchange.writeLock().lock();
        try {
            current.close();
            current = open.get();
            listeners.replaceAll((listener, old) -> current.watch(listener));
            leadership.forEach(listener -> follow(current, listener));
            // Invalidates the caches, such as this member's id, before any waiting call goes on.
            listeners.keySet().forEach(TableListener::changed);
        } finally {
            exchange.writeLock().unlock();
        }
    }

    /// Wraps a task so that [#change] waits for its end. Otherwise the task could apply what it
    /// read before a join to the cluster, where a standalone server's id is that of the first
    /// member.
    ///
    /// @param task must not wait for another thread that uses this database
    public Runnable withoutSwitch(Runnable task) {
        return () ->
                using(() -> {
                    task.run();
                    return task;
                });
    }

    /// Registers a listener for possible changes of the leader or a role; it must not block.
    public void onLeadership(Runnable listener) {
        leadership.add(listener);
        follow(current(), listener);
    }

    private static void follow(ReplicatedDatabase database, Runnable listener) {
        // Discards the handle of the leadership subscription, which ends when the database is
        // closed.
        database.watchLeadership(listener);
    }

    @Override
    public <T> T read(Query<T> query) {
        return using(() -> current.read(query));
    }

    @Override
    public <T> T readStale(Query<T> query) {
        return using(() -> current.readStale(query));
    }

    @Override
    public <T> T readLatest(Query<T> query) {
        return using(() -> current.readLatest(query));
    }

    @Override
    public void catchUp(Duration timeout) {
        current().catchUp(timeout);
    }

    @Override
    public WriteOutcome write(Batch batch) {
        return using(() -> current.write(batch));
    }

    @Override
    public void rehearse(Batch batch) {
        current().rehearse(batch);
    }

    @Override
    public ChangeSubscription watch(TableListener listener) {
        return using(() -> {
            listeners.put(listener, current.watch(listener));
            return () -> end(listener);
        });
    }

    private void end(TableListener listener) {
        var subscription = listeners.remove(listener);
        if (subscription != null) {
            subscription.close();
        }
    }

    @Override
    public void close() {
        using(() -> {
            current.close();
            return current;
        });
    }

    private <T> T using(Supplier<T> work) {
        Lock lock = exchange.readLock();
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
