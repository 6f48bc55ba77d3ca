package dev.pileus.database;

import dev.pileus.database.DatabaseException.BrokenConstraintException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

/// What a cluster (or, for a local file, one member) remembers. Safe for use by many threads.
///
/// A write is a [Batch] of statements that every replica applies identically: whoever writes has
/// decided every id, time and random value before. The usual way to write is [#decide], which reads
/// the newest state, decides, writes, and decides again when somebody else was faster.
///
/// All calls block and throw [DatabaseException]: [NoLeaderException] when no majority of the
/// voters answers in time.
public interface Database extends AutoCloseable {
    /// How often [#decide] tries. Enough for dozens of members that change the same row at once;
    /// more is a livelock to look at.
    int ATTEMPTS = 50;

    /// Asks the nearest copy, which may lag behind the newest write by a moment, but never behind a
    /// write that this member has made itself, unless [StaleReads] allows that.
    <T> T read(Query<T> query);

    /// Asks the nearest copy as it is now, and waits for nobody: it may lack even what this member
    /// has just written itself.
    <T> T readStale(Query<T> query);

    /// Asks a state that holds every write acknowledged anywhere before this call.
    <T> T readLatest(Query<T> query);

    /// Waits until [#read] finds every write acknowledged anywhere before this call, and listeners
    /// have been told of them.
    ///
    /// @param timeout how long to wait at most
    /// @throws NoLeaderException if no majority of the voters has answered by then
    void catchUp(Duration timeout);

    /// Applies the batch whole or not at all.
    WriteOutcome write(Batch batch);

    /// Applies a batch that somebody else has thought of to a copy, to find out whether it comes to
    /// an end: in the log it would stop every member for good.
    ///
    /// @throws DatabaseException if it does not in time
    void rehearse(Batch batch);

    /// Calls the listener after writes that touched one of its tables. Calls may be merged, come on
    /// a thread of the database, and must return at once.
    ChangeSubscription watch(TableListener listener);

    /// Reads, decides and writes until the decision was not overtaken by another write.
    ///
    /// @throws BrokenConstraintException if the decision breaks a rule of the tables
    /// @throws DatabaseException if that takes more than [#ATTEMPTS]
    default <T> T decide(Function<Reader, Decision<T>> change) {
        // no lock is held between reading and writing: expected row counts notice other writes
        var broken = 0;
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var decision = readLatest(change::apply);
            if (decision.batch().isEmpty()) {
                return decision.result();
            }
            switch (write(decision.batch())) {
                case WriteOutcome.Applied applied -> {
                    return decision.result();
                }
                case WriteOutcome.Overtaken overtaken -> {}
                case WriteOutcome.BrokenConstraint constraint -> {
                    // once may be a race for the same name: the next decision sees the winner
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

    /// The same where there is nothing to answer.
    default void change(Function<Reader, Batch> change) {
        decide(reader -> new Decision<>(change.apply(reader), ""));
    }

    @Override
    void close();

    /// Ends what it stands for; a second call does nothing.
    @FunctionalInterface
    interface ChangeSubscription extends AutoCloseable {
        @Override
        void close();
    }

    /// Wants to know when tables change.
    interface TableListener {
        /// The tables that matter to it.
        Set<String> tables();

        /// Something in them may have changed.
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

    /// Questions that belong together. On a member with a replica all of them see one moment; on a
    /// member without one each [Reader#select] sees a moment of its own, in order.
    @FunctionalInterface
    interface Query<T> {
        T ask(Reader reader);
    }
}
