package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.base.SharedTimer;
import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.StaleReads;
import dev.pileus.database.raft.wire.RequestKind;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/// Serves this member's reads from the local replica if it is readable, otherwise from another
/// member's replica.
final class DatabaseReads {
    private static final long NOTHING = -1;

    private final ReplicaLifecycle lifecycle;
    private final LeaderClient leaderClient;
    private final RemoteReader remote;
    private final RemoteChanges remoteChanges;
    private final SharedTimer timer = new SharedTimer();
    private final SharedCall<Long> newest = new SharedCall<>("database-newest", this::reachNewest);

    /// The minimum log index for this member's reads: that of its latest write or catch-up.
    private final AtomicLong seen = new AtomicLong(NOTHING);

    DatabaseReads(
            ReplicaLifecycle lifecycle,
            LeaderClient leaderClient,
            RemoteReader remote,
            RemoteChanges remoteChanges) {
        this.lifecycle = lifecycle;
        this.leaderClient = leaderClient;
        this.remote = remote;
        this.remoteChanges = remoteChanges;
    }

    /// Makes later reads wait until the given log index is applied.
    void include(long index) {
        seen.accumulateAndGet(index, Math::max);
    }

    /// Runs a query that sees all of this member's own writes.
    <T> T read(Query<T> query) {
        return readFrom(seen.get(), query, remote.deadline());
    }

    /// Runs a query without waiting for the local replica to catch up.
    <T> T readStale(Query<T> query) {
        return readFrom(NOTHING, query, remote.deadline());
    }

    /// Waits until [#read] sees every write acknowledged on any member before this call.
    void catchUp(Duration timeout) {
        lifecycle.checkHealth();
        try {
            var index = timer.await(newest.begin(), timeout);
            include(index);
        } catch (TimeoutException e) {
            throw new NoLeaderException("no majority of the database members answered in time", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof DatabaseException known
                    ? known
                    : new DatabaseException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoLeaderException("interrupted while waiting for the newest state", e);
        }
    }

    private long reachNewest() {
        var deadline = leaderClient.deadline();
        var question =
                lifecycle
                        .readable()
                        .map(LocalReplica::readRequest)
                        .orElseGet(() -> new ReadRequest(NOTHING, OptionalLong.empty()))
                        .encode();
        var index = leaderClient.ask(RequestKind.READ_INDEX, () -> question, deadline).index();
        var here = lifecycle.readable();
        if (here.isPresent()) {
            here.get().replica().applied().await(index, deadline);
        } else {
            remoteChanges.catchUp(index, deadline);
        }
        return index;
    }

    private <T> T readFrom(long atLeast, Query<T> query, Deadline deadline) {
        lifecycle.checkHealth();
        var here = lifecycle.readable();
        if (here.isEmpty()) {
            return readElsewhere(query, deadline);
        }
        try {
            var replica = here.get().replica();
            StaleReads.remaining()
                    .ifPresentOrElse(
                            left -> replica.applied().tryAwait(atLeast, Deadline.in(left)),
                            () -> replica.applied().await(atLeast, deadline));
            return replica.read(query);
        } catch (DatabaseException e) {
            if (lifecycle.readable().isEmpty()) {
                // Retries on another member's replica: this member became a spare during the read.
                return readElsewhere(query, deadline);
            }
            throw e;
        }
    }

    /// Reads from a remote replica that has applied every entry that this member has written,
    /// caught up with or been notified of.
    private <T> T readElsewhere(Query<T> query, Deadline deadline) {
        return remote.read(query, Math.max(seen.get(), remoteChanges.newest()), deadline);
    }
}
