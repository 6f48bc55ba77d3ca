package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.RequestKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Long-polls a database member for table changes while this member has no readable replica. Each
/// reply also reports the leader and the membership.
final class RemoteChanges implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteChanges.class);
    private static final Duration MARGIN = Duration.ofSeconds(4);
    private static final Duration ATTEMPT = MemberRequestHandler.LONG_POLL.plus(MARGIN);
    private static final long NOTHING = -1;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final ReplicaLifecycle lifecycle;
    private final RemoteReader remote;
    private final ChangeFeed changes;
    private final LeaderClient leaderClient;
    private final GroupSignal signal;
    private final AtomicLong heard = new AtomicLong(NOTHING);
    private final AtomicLong seen = new AtomicLong(NOTHING);
    private volatile boolean closed;
    private volatile GroupConfiguration membership = GroupConfiguration.NONE;

    RemoteChanges(
            ReplicaLifecycle lifecycle,
            RemoteReader remote,
            ChangeFeed changes,
            LeaderClient leaderClient,
            GroupSignal signal) {
        this.lifecycle = lifecycle;
        this.remote = remote;
        this.changes = changes;
        this.leaderClient = leaderClient;
        this.signal = signal;
    }

    void start() {
        Thread.ofVirtual().name("database-changes").start(this::run);
    }

    /// Returns the membership last reported by a database member.
    GroupConfiguration membership() {
        return membership;
    }

    /// Returns the highest log index of a change that this member has been notified of or has
    /// applied. A read from a replica below that index could miss the change.
    long newest() {
        return Math.max(heard.get(), changes.newest());
    }

    @Override
    public void close() {
        closed = true;
        signal.raise();
    }

    /// Waits until the changes up to a log index have been published to the local listeners.
    void catchUp(long wanted, Deadline deadline) {
        var since = seen.get();
        if (since < wanted) {
            ask(since, wanted, deadline);
        }
    }

    private void run() {
        while (!closed) {
            var signals = signal.count();
            if (lifecycle.readable().isPresent()) {
                seen.set(NOTHING);
                // Does not poll while the local replica is readable. Sleeps until the [GroupSignal]
                // is raised, which happens when the replica stops being readable.
                signal.awaitAfter(signals, ATTEMPT);
                continue;
            }
            try {
                ask(seen.get(), NOTHING, Deadline.in(ATTEMPT));
            } catch (DatabaseException e) {
                LOG.debug("Nobody tells what changes: {}", e.getMessage());
                signal.await(PAUSE);
            }
        }
    }

    /// Polls a database member once for the table changes after a log index, and publishes them to
    /// the local listeners.
    ///
    /// @param wanted a log index to wait for, instead of for the next change
    private void ask(long since, long wanted, Deadline deadline) {
        var request = new ByteWriter().number(since).number(wanted).toBytes();
        var attempt = wanted == NOTHING ? ATTEMPT : MARGIN;
        var in = remote.ask(RequestKind.CHANGES, request, attempt, deadline);
        var newest = in.number();
        var tables = new HashSet<String>();
        var size = in.count();
        for (var i = 0; i < size; i++) {
            tables.add(in.text());
        }
        var status = ReplicaStatus.decode(in.nested());
        learn(status);
        heard.accumulateAndGet(newest, Math::max);
        // Notifies the local listeners. The first reply normally reports all tables as changed,
        // which invalidates every cache.
        changes.publish(newest, tables);
        seen.accumulateAndGet(newest, Math::max);
    }

    private void learn(ReplicaStatus status) {
        var changed =
                !leaderClient.leader().equals(status.leader())
                        || !membership.equals(status.membership());
        membership = status.membership();
        leaderClient.heard(status.leader());
        if (changed) {
            lifecycle.leaderChanged();
        }
    }
}
