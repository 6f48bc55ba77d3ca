package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.raft.RaftNode.NodeEvents;
import dev.pileus.database.raft.Replica.CommittedEntry;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.codec.OutcomeCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// The Ratis state machine. Passes committed entries to the [Applier], snapshot work to
/// [Snapshots], and group events to its owner. Lives as long as one RaftServer; the replica
/// outlives it.
final class SqliteStateMachine extends BaseStateMachine {
    private final Replica replica;
    private final NodeEvents events;
    private final Applier applier;
    private final Snapshots snapshots;

    SqliteStateMachine(Replica replica, NodeEvents events) {
        this.replica = replica;
        this.events = events;
        this.applier = new Applier(replica, events::halted);
        this.snapshots = new Snapshots(replica);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
            throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> setLastAppliedTermIndex(snapshots.open(storage)));
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage();
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return snapshots.latest();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var log = Objects.requireNonNull(transaction.getLogEntry());
        var at = TermIndex.valueOf(log);
        setLastAppliedTermIndex(at);
        var content = log.getStateMachineLogEntry().getLogData().toByteArray();
        return applier.apply(new CommittedEntry(at, content))
                .thenApply(SqliteStateMachine::message);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        setLastAppliedTermIndex(TermIndex.valueOf(term, index));
        applier.advance(index);
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto ignored) {
        applier.unlessHalted(() -> events.configurationApplied(index));
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        events.leaderChanged();
    }

    @Override
    public void notifyLeaderReady() {
        events.leaderChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        events.halted(new DatabaseException("cannot write the log: " + cause.getMessage(), cause));
    }

    @Override
    public long takeSnapshot() throws IOException {
        // Skips the snapshot while the replica is ahead of the log replay, as after a start: Ratis
        // refuses such a snapshot.
        return replica.position().getIndex() > getLastAppliedTermIndex().getIndex()
                ? RaftLog.INVALID_LOG_INDEX
                : snapshots.take();
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        applier.drain();
        snapshots.pause();
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        // Drains the applier again: Ratis may have passed it more entries after `pause`.
        applier.drain();

        setLastAppliedTermIndex(snapshots.installed());
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public void close() {
        applier.close();
        getLifeCycle().transition(LifeCycle.State.CLOSING);
        getLifeCycle().transition(LifeCycle.State.CLOSED);
    }

    private static Message message(WriteOutcome outcome) {
        var out = new ByteWriter();
        OutcomeCodec.encode(out, outcome);
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(out.toBytes()));
    }

    /// The only thread that writes to a replica. Entries that queue up while it is busy are applied
    /// in one transaction, which provides the throughput.
    ///
    /// After an entry fails, no later entry is applied: a gap would make this replica diverge.
    private static final class Applier implements AutoCloseable {
        private static final int GROUP = 512;

        private final Replica replica;
        private final Consumer<DatabaseException> halted;
        private final BlockingQueue<Work> queue = new LinkedBlockingQueue<>();
        private final Thread thread;
        private @Nullable DatabaseException failure;

        Applier(Replica replica, Consumer<DatabaseException> halted) {
            this.replica = replica;
            this.halted = halted;
            this.thread = Thread.ofPlatform().daemon().name("database-applier").start(this::run);
        }

        CompletableFuture<WriteOutcome> apply(CommittedEntry entry) {
            var outcome = new CompletableFuture<WriteOutcome>();
            queue.add(new Work.Apply(entry, outcome));
            return outcome;
        }

        /// Runs the action on the applier thread, after all log entries queued before it are
        /// processed.
        void afterwards(Runnable action) {
            queue.add(new Work.Afterwards(action));
        }

        /// Advances the applied index past an entry that changes no data. A halted replica keeps
        /// its index, because readers rely on it.
        void advance(long index) {
            unlessHalted(() -> replica.applied().advance(index));
        }

        /// Runs the action after all log entries queued before it are applied; skips it if an entry
        /// has failed.
        void unlessHalted(Runnable action) {
            afterwards(() -> {
                if (failure == null) {
                    action.run();
                }
            });
        }

        /// Waits until all queued log entries are processed.
        void drain() {
            var done = new CompletableFuture<Void>();
            afterwards(() -> done.complete(null));
            done.join();
        }

        /// Applies the queued log entries, then ends the applier thread.
        @Override
        public void close() {
            queue.add(new Work.End());
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void run() {
            var group = new ArrayList<Work>();
            while (true) {
                try {
                    group.add(queue.take());
                } catch (InterruptedException e) {
                    return;
                }
                queue.drainTo(group, GROUP);
                var applies = new ArrayList<Work.Apply>();
                for (var work : group) {
                    switch (work) {
                        case Work.Apply apply -> applies.add(apply);
                        case Work.Afterwards(var action) -> {
                            flush(applies);
                            action.run();
                        }
                        case Work.End end -> {
                            flush(applies);
                            return;
                        }
                    }
                }
                flush(applies);
                group.clear();
            }
        }

        private void flush(List<Work.Apply> applies) {
            if (applies.isEmpty()) {
                return;
            }
            if (failure == null) {
                try {
                    var outcomes = replica.apply(applies.stream().map(Work.Apply::entry).toList());
                    for (var i = 0; i < applies.size(); i++) {
                        applies.get(i).outcome().complete(outcomes.get(i));
                    }
                } catch (RuntimeException e) {
                    failure =
                            e instanceof DatabaseException expected
                                    ? expected
                                    : new DatabaseException("cannot apply the log", e);
                    halted.accept(failure);
                }
            }
            if (failure != null) {
                for (var apply : applies) {
                    apply.outcome().completeExceptionally(failure);
                }
            }
            applies.clear();
        }

        private sealed interface Work {
            record Apply(CommittedEntry entry, CompletableFuture<WriteOutcome> outcome)
                    implements Work {}

            record Afterwards(Runnable action) implements Work {}

            record End() implements Work {}
        }
    }
}
