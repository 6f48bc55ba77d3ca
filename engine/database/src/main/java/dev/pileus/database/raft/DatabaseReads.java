package dev.pileus.database.raft;

import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.StaleReads;
import dev.pileus.database.raft.ReadIndex.SharedCall;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.RequestKind;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/// Answers the reads of this member: from its own replica, where that is complete, else from those
/// of others.
final class DatabaseReads {
    private static final long NOTHING = -1;

    private final ReplicaLifecycle lifecycle;
    private final LeaderClient leaderClient;
    private final RemoteReader remote;
    private final RemoteChanges remoteChanges;
    private final SharedCall<Long> newest = new SharedCall<>("database-newest", this::reachNewest);

    /// An entry that the reads of this member are never behind: its newest write, or what it has
    /// caught up with.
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

    /// Reads from now on find that entry.
    void include(long index) {
        seen.accumulateAndGet(index, Math::max);
    }

    /// With all that this member has written itself.
    <T> T read(Query<T> query) {
        return readFrom(seen.get(), query, remote.deadline());
    }

    /// As the nearest copy is now.
    <T> T readStale(Query<T> query) {
        return readFrom(NOTHING, query, remote.deadline());
    }

    /// Has [#read] find every write acknowledged anywhere before this call.
    void catchUp(Duration timeout) {
        lifecycle.checkHealth();
        try {
            var index = newest.begin().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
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
        var known =
                lifecycle
                        .readable()
                        .map(local -> local.replica().applied().index())
                        .orElse(NOTHING);
        var question = new ByteWriter().number(known).toBytes();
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
                // became a spare in the middle of it
                return readElsewhere(query, deadline);
            }
            throw e;
        }
    }

    /// From a copy that is not behind what this member has written, read or been told.
    private <T> T readElsewhere(Query<T> query, Deadline deadline) {
        return remote.read(query, Math.max(seen.get(), remoteChanges.newest()), deadline);
    }
}
