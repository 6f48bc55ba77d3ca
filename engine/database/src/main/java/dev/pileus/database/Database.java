package dev.pileus.database;

import dev.pileus.base.Retry;
import dev.pileus.database.DatabaseException.BrokenConstraintException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

/// Stores the state of a cluster or, in a local file, of one member. Thread-safe.
///
/// A write is a [Batch] of statements that every replica applies identically, so the caller must
/// compute all ids, times and random values beforehand. The usual way to write is [#decide], which
/// reads the latest state, builds a batch, writes it, and retries on a conflict.
///
/// All calls block and throw [DatabaseException]: [NoLeaderException] when no majority of the
/// voters answers in time.
public interface Database extends AutoCloseable {
    /// The maximum number of attempts of [#decide]. Enough for dozens of members that change the
    /// same row at once; needing more indicates a livelock.
    int ATTEMPTS = 50;

    /// Runs a query on the nearest replica. It may briefly lag behind the latest write, but never
    /// behind this member's own writes, unless [StaleReads] allows that.
    <T> T read(Query<T> query);

    /// Runs a query on the nearest replica without waiting for it to catch up. The result may lack
    /// even this member's own recent writes.
    <T> T readStale(Query<T> query);

    /// Runs a query that sees every write acknowledged on any member before this call.
    <T> T readLatest(Query<T> query);

    /// Waits until [#read] sees every write acknowledged on any member before this call, and
    /// listeners have been notified of them.
    ///
    /// @param timeout how long to wait at most
    /// @throws NoLeaderException if no majority of the voters has answered by then
    void catchUp(Duration timeout);

    /// Applies the batch atomically. Row count mismatches, constraint violations and invalid SQL
    /// are returned as outcomes, not thrown.
    WriteOutcome write(Batch batch);

    /// Applies a batch of user-supplied SQL to a temporary copy of the database, to check that it
    /// terminates. In the Raft log, an endless statement would block every replica permanently.
    ///
    /// @throws DatabaseException if it does not finish in time
    void rehearse(Batch batch);

    /// Calls the listener after writes that changed one of its tables. Calls may be coalesced, run
    /// on a thread of the database, and must not block.
    ChangeSubscription watch(TableListener listener);

    /// Runs an optimistic transaction: reads the latest state, computes a decision and writes its
    /// batch, repeating all three after a short random pause if a concurrent write conflicts.
    ///
    /// @throws BrokenConstraintException if the batch violates a constraint in two attempts
    /// @throws DatabaseException if a statement is invalid, or [#ATTEMPTS] attempts all conflict
    default <T> T decide(Function<Reader, Decision<T>> change) {
        // Holds no lock between the read and the write: expected row counts detect concurrent
        // writes.
        var broken = 0;
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var began = System.nanoTime();
            // Only the first attempt at the transaction needs `readLatest`. On a retry, `read`
            // already sees the conflicting write: it waits for this member's rejected write, which
            // is later in the log.
            var decision = attempt == 0 ? readLatest(change::apply) : read(change::apply);
            if (decision.batch().isEmpty()) {
                return decision.result();
            }
            switch (write(decision.batch())) {
                case WriteOutcome.Applied applied -> {
                    return decision.result();
                }
                case WriteOutcome.Overtaken overtaken ->
                        Retry.pauseUpTo(
                                ConflictPause.limit(
                                        attempt + 1, Duration.ofNanos(System.nanoTime() - began)));
                case WriteOutcome.BrokenConstraint constraint -> {
                    // retry once: after a race for a unique name, the next read sees the winner
                    if (++broken > 1) {
                        throw new BrokenConstraintException(constraint);
                    }
                }
                case WriteOutcome.Unusable unusable ->
                        throw new DatabaseException(unusable.message());
            }
        }
        throw new DatabaseException(
                ATTEMPTS + " decisions in a row were overtaken by other writes");
    }

    /// Runs an optimistic transaction, as [#decide] does, for a change that has no result.
    default void change(Function<Reader, Batch> change) {
        decide(reader -> new Decision<>(change.apply(reader), ""));
    }

    @Override
    void close();

    /// A listener's registration. Closing it removes the listener; a second call does nothing.
    @FunctionalInterface
    interface ChangeSubscription extends AutoCloseable {
        @Override
        void close();
    }

    /// Receives notifications of changes to a set of tables.
    interface TableListener {
        /// Returns the names of the tables to watch.
        Set<String> tables();

        /// Called when one of the tables may have changed.
        void changed();

        static TableListener of(Set<String> tables, Runnable action) {
            var copy = Set.copyOf(tables);
            return new TableListener() {
                @Override
                public Set<String> tables() {
                    return copy;
                }

                @Override
                public void changed() {
                    action.run();
                }
            };
        }
    }

    /// A group of related selects. On a member with a replica they share one read transaction. On a
    /// member without one, each [Reader#select] is a separate transaction, run in order.
    @FunctionalInterface
    interface Query<T> {
        T ask(Reader reader);
    }
}
