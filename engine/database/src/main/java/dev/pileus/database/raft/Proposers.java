package dev.pileus.database.raft;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.codec.Entry;
import dev.pileus.database.raft.codec.OutcomeCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keeps the outcomes of the recent write calls of each proposer (a member's process), so that a
/// call that reached the Raft log twice is applied once. This state is part of the database and
/// must be identical on every replica after the same entry, so it depends neither on time nor on
/// how entries were grouped.
///
/// An in-memory copy of `pileus_proposers`, used only by the applier thread. If the transaction
/// that writes the table fails, the member halts and this copy is no longer used.
final class Proposers {
    static final String SCHEMA =
            """
            CREATE TABLE pileus_proposers (
                id INTEGER PRIMARY KEY,
                floor INTEGER NOT NULL,
                log_index INTEGER NOT NULL,
                answers BLOB NOT NULL)
            """;

    /// The number of log entries without a write from a proposer after which its stored outcomes
    /// are dropped. Its retries arrive within seconds or never.
    private static final long REMEMBERED_ENTRIES = 100_000;

    /// The interval, in log entries, at which the stored outcomes of idle proposers (member
    /// processes that have stopped writing) are dropped. The first write in each interval does so.
    private static final long SWEEP_ENTRIES = 4_096;

    private final Map<Long, Proposer> known = new HashMap<>();
    private final Set<Long> touched = new HashSet<>();
    private final Set<Long> forgotten = new HashSet<>();
    private long newest;

    static Proposers read(Reader reader) {
        var proposers = new Proposers();
        for (var row :
                reader.select("SELECT id, floor, log_index, answers FROM pileus_proposers")) {
            var proposer = new Proposer(row.number("floor"), row.number("log_index"));
            proposer.readAnswers(row.bytes("answers"));
            proposers.known.put(row.number("id"), proposer);
            proposers.newest = Math.max(proposers.newest, proposer.index);
        }
        return proposers;
    }

    /// Registers a write call and raises its proposer's floor, the lowest call number that the
    /// proposer still awaits. Must be called in log order.
    ///
    /// @return whether the call is new, already answered, or below the floor
    Standing registerCall(Entry.Write write, long index) {
        sweep(index);
        var proposer = known.computeIfAbsent(write.proposer(), id -> new Proposer(0, index));
        touched.add(write.proposer());
        forgotten.remove(write.proposer());
        proposer.index = index;
        var standing = proposer.standing(write.call());
        proposer.raise(write.floor());
        return standing;
    }

    void answer(Entry.Write write, WriteOutcome outcome) {
        var proposer = known.get(write.proposer());
        if (proposer != null && write.call() >= proposer.floor) {
            proposer.answers.put(write.call(), outcome);
        }
    }

    /// Adds to a batch the statements that bring the `pileus_proposers` table up to date.
    void addBookkeeping(Batch.Builder batch) {
        for (var id : forgotten) {
            batch.one("DELETE FROM pileus_proposers WHERE id = ?", id);
        }
        for (var id : touched) {
            var proposer = known.get(id);
            if (proposer != null) {
                batch.one(
                        "INSERT OR REPLACE INTO pileus_proposers VALUES (?, ?, ?, ?)",
                        id,
                        proposer.floor,
                        proposer.index,
                        proposer.writeAnswers());
            }
        }
        touched.clear();
        forgotten.clear();
    }

    private void sweep(long index) {
        if (index / SWEEP_ENTRIES > newest / SWEEP_ENTRIES) {
            var oldest = index - REMEMBERED_ENTRIES;
            known.entrySet()
                    .removeIf(entry -> {
                        var silent = entry.getValue().index < oldest;
                        if (silent) {
                            forgotten.add(entry.getKey());
                            touched.remove(entry.getKey());
                        }
                        return silent;
                    });
        }
        newest = index;
    }

    /// The deduplication state of a call.
    sealed interface Standing {
        /// A write call that is not applied yet. An earlier log entry of the same call, duplicated
        /// by a retry, may already be in the current transaction.
        record Open() implements Standing {}

        /// A write call that was applied before, with its recorded outcome.
        record Answered(WriteOutcome outcome) implements Standing {}

        /// A write call that its proposer no longer awaits, and that must not be applied.
        record Settled() implements Standing {}
    }

    private static final class Proposer {
        private long floor;
        private long index;
        private final TreeMap<Long, @Nullable WriteOutcome> answers = new TreeMap<>();

        Proposer(long floor, long index) {
            this.floor = floor;
            this.index = index;
        }

        Standing standing(long call) {
            if (call < floor) {
                return new Standing.Settled();
            }
            var answer = answers.get(call);
            return answer == null ? new Standing.Open() : new Standing.Answered(answer);
        }

        void raise(long to) {
            floor = Math.max(floor, to);
            answers.headMap(floor).clear();
        }

        byte[] writeAnswers() {
            var out = new ByteWriter().number(answers.size());
            answers.forEach((call, outcome) -> OutcomeCodec.encode(out.number(call), outcome));
            return out.toBytes();
        }

        void readAnswers(byte[] bytes) {
            var in = new ByteReader(bytes);
            var size = in.count();
            for (var i = 0; i < size; i++) {
                answers.put(in.number(), OutcomeCodec.decode(in));
            }
        }
    }

    /// The result of submitting a proposal or a read index request to a member's Raft server.
    sealed interface Submission {
        /// A successful submission. For a proposal, the entry is committed, and applied on the
        /// leader.
        ///
        /// @param answer the encoded outcome of a proposal; not copied
        @SuppressWarnings("ArrayRecordComponent") // handed on once, compared never
        record Done(long index, byte[] answer) implements Submission {}

        /// A failure that may be retried, on another member or later. The entry may have reached
        /// the log nevertheless.
        record NotNow(String reason, @Nullable Throwable cause) implements Submission {}
    }

    /// Numbers this member's proposals and tracks those in flight. A call that is no longer awaited
    /// is settled: the replicas may drop its outcome and must not apply it any more.
    static final class PendingProposals {
        private final TreeSet<Long> waiting = new TreeSet<>();
        private long last;

        synchronized long begin() {
            waiting.add(++last);
            return last;
        }

        synchronized void end(long call) {
            waiting.remove(call);
        }

        /// Returns the lowest call number that is still awaited, or the next number if no call is
        /// in flight.
        synchronized long floor() {
            return waiting.isEmpty() ? last + 1 : waiting.first();
        }
    }
}
