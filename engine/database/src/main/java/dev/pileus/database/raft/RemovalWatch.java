package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that this member was removed from the group while it was offline, in which case no
/// leader contacts it. After some seconds without a leader it polls the other members, and accepts
/// only a leader's committed membership as proof of the removal.
final class RemovalWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalWatch.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CALL = Duration.ofSeconds(3);

    /// How long a stand-by may receive nothing before it counts as leaderless. Spans several
    /// heartbeats, which the leader sends every 650 ms by default.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);

    /// The number of consecutive one-second checks without a leader before the other members are
    /// polled; longer than an election.
    private static final int QUIET_LOOKS = 4;

    /// The number of one-second checks without a leader before a new replica polls the other
    /// members; longer than the leader takes to add it to the group.
    private static final int QUIET_LOOKS_OF_NEWCOMER = 60;

    private final RaftSettings settings;
    private final RaftCalls calls;
    private final ReplicaLifecycle lifecycle;
    private final GroupSignal closing = new GroupSignal();
    private volatile boolean closed;

    /// Whether the missing leader has been logged. Used only by the watch thread.
    private boolean missing;

    RemovalWatch(RaftSettings settings, RaftCalls calls, ReplicaLifecycle lifecycle) {
        this.settings = settings;
        this.calls = calls;
        this.lifecycle = lifecycle;
    }

    void start() {
        Thread.ofVirtual().name("removal-watch").start(this::run);
    }

    @Override
    public void close() {
        closed = true;
        closing.raise();
    }

    private void run() {
        var quiet = 0;
        while (!closed) {
            closing.await(POLL_INTERVAL);
            quiet = isLeaderless() ? quiet + 1 : 0;
            if (quiet >= timeout() && !closed) {
                quiet = 0;
                miss();
                poll();
            } else if (quiet == 0) {
                found();
            }
        }
    }

    private void miss() {
        if (!missing) {
            missing = true;
            LOG.warn(
                    "This member hears from no database leader: check that most voters run, and that it has not been removed from the cluster");
        }
    }

    private void found() {
        if (missing && !isLeaderless()) {
            missing = false;
            LOG.info("The database has a leader again");
        }
    }

    private boolean isLeaderless() {
        return lifecycle
                .current()
                .map(local -> local.node().isLeaderless(IDLE_TIMEOUT))
                .orElse(false);
    }

    private int timeout() {
        var belonged =
                lifecycle.current().map(local -> local.node().view().membership().index() >= 0);
        return belonged.orElse(true) ? QUIET_LOOKS : QUIET_LOOKS_OF_NEWCOMER;
    }

    private void poll() {
        var newest = -1L;
        for (var member : others()) {
            try {
                var status =
                        ReplicaStatus.decode(
                                calls.call(member, RequestKind.STATUS, new byte[0], CALL));
                if (status.leads()) {
                    applyLeaderMembership(status.membership());
                    return;
                }
                newest = Math.max(newest, status.catchUpIndex());
            } catch (IOException | DatabaseException e) {
                LOG.debug("Member {} does not tell who leads: {}", member, e.getMessage());
            }
        }
        lifecycle.missed(newest);
    }

    private void applyLeaderMembership(GroupConfiguration membership) {
        if (membership.lists(settings.member())) {
            lifecycle.revive();
        } else {
            lifecycle.stopReplica(membership);
        }
    }

    private Set<Long> others() {
        var others = new TreeSet<>(settings.peers().databaseMembers());
        lifecycle
                .current()
                .ifPresent(
                        local -> others.addAll(local.node().view().membership().roles().keySet()));
        others.addAll(lifecycle.knownRoles().keySet());
        others.remove(settings.member());
        return others;
    }
}
