package dev.pileus.database;

import dev.pileus.database.Database.Query;
import dev.pileus.database.Database.TableListener;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the result of a query until one of its tables changes. Meant for data that every request
/// needs, even while the database is unavailable. Thread-safe.
///
/// Reloading never waits for writes that have not reached this member's replica. The trust store is
/// cached this way, and a lagging member must authenticate the leader that sends it those writes.
public final class TableCache<T> {
    private static final Logger LOG = LoggerFactory.getLogger(TableCache.class);

    private final Database database;
    private final Query<T> query;
    private final AtomicLong changes = new AtomicLong(1);
    private volatile @Nullable Seen<T> seen;

    /// Creates a cache that loads on first use.
    ///
    /// @param query reads the tables
    public TableCache(Database database, Set<String> tables, Query<T> query) {
        this.database = database;
        this.query = query;
        // Never closes this subscription: the cache lives as long as the database.
        database.watch(TableListener.of(tables, changes::incrementAndGet));
    }

    /// Creates a cache with a fallback value.
    ///
    /// @param initial returned until the first successful read
    public TableCache(Database database, Set<String> tables, T initial, Query<T> query) {
        this(database, tables, query);
        this.seen = new Seen<>(0, initial);
    }

    /// Waits until this member's own writes are readable, then invalidates the cache. For a caller
    /// that has changed the tables and must see the change before the notification arrives.
    public void refresh() {
        try {
            database.read(query);
        } catch (DatabaseException e) {
            LOG.debug("What was written may come later", e);
        }
        changes.incrementAndGet();
    }

    /// Returns the value, reloading it after a change. If that fails, returns the previous value.
    ///
    /// @throws DatabaseException if the read fails and there is no previous or initial value
    public T get() {
        var change = changes.get();
        var known = seen;
        if (known != null && known.change() == change) {
            return known.value();
        }
        try {
            return publish(new Seen<>(change, database.readStale(query)));
        } catch (DatabaseException e) {
            var last = seen;
            if (last == null) {
                throw e;
            }
            return last.value();
        }
    }

    /// Caches a freshly loaded value, unless a concurrent read has already cached a newer one.
    private synchronized T publish(Seen<T> fresh) {
        var known = seen;
        if (known != null && known.change() > fresh.change()) {
            return known.value();
        }
        seen = fresh;
        return fresh.value();
    }

    /// A cached query result, with the count of table changes that it reflects.
    ///
    /// @param change the change counter when the read began
    private record Seen<T>(long change, T value) {}
}
