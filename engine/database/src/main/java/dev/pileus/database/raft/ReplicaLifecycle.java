package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.HaltedException;
import dev.pileus.database.raft.RaftNode.NodeEvents;
import dev.pileus.database.raft.wire.ChannelClients;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts, restarts and stops this member's replica and Raft server as its role changes or after a
/// halt, and keeps the folder's [ReplicaIdentity] up to date. A spare has neither.
final class ReplicaLifecycle implements NodeEvents, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final RaftSettings settings;
    private final ChannelClients links;
    private final ChangeFeed changes;
    private final GroupSignal signal;
    private final DatabaseFolder folder;
    private final CopyOnWriteArrayList<Runnable> leadership = new CopyOnWriteArrayList<>();
    private final ReentrantLock changing = new ReentrantLock();
    private volatile ReplicaIdentity identity;
    private volatile @Nullable LocalReplica local;
    private volatile @Nullable DatabaseException halted;
    private OptionalLong loggedLeader = OptionalLong.empty();
    private volatile boolean closed;

    /// The delay before the next attempt to resume after a halt.
    private Duration pause = Duration.ofSeconds(2);

    ReplicaLifecycle(
            RaftSettings settings,
            ReplicaIdentity identity,
            ChannelClients links,
            ChangeFeed changes,
            GroupSignal signal) {
        this.settings = settings;
        this.identity = identity;
        this.links = links;
        this.changes = changes;
        this.signal = signal;
        this.folder = new DatabaseFolder(settings.folder());
    }

    UUID group() {
        return identity.group();
    }

    boolean isContinuedBy(DatabaseOrigin recovered) {
        return current()
                .map(local -> recovered.covers(local.node().view().position(group())))
                .orElseGet(() -> recovered.group().equals(group()));
    }

    Optional<DatabaseOrigin> origin() {
        return identity.origin();
    }

    /// Returns the membership last recorded in the identity file, which may be outdated.
    Map<Long, RaftRole> knownRoles() {
        return identity.roles();
    }

    /// Returns this member's replica and Raft server; empty on a spare.
    Optional<LocalReplica> current() {
        return Optional.ofNullable(local);
    }

    /// Returns the local replica if it may serve reads.
    Optional<LocalReplica> readable() {
        return current().filter(LocalReplica::isReadable);
    }

    Optional<DatabaseException> failure() {
        return Optional.ofNullable(halted);
    }

    /// Checks that this member's database has not halted.
    ///
    /// @throws DatabaseException with the cause, while this member is halted
    void checkHealth() {
        var reason = halted;
        if (reason != null) {
            throw new HaltedException(
                    "this member's database has stopped: %s. It goes on by itself when that is mended"
                            .formatted(reason.getMessage()),
                    reason);
        }
    }

    void watchLeadership(Runnable listener) {
        leadership.add(listener);
    }

    void ignoreLeadership(Runnable listener) {
        leadership.remove(listener);
    }

    void form() {
        changing.lock();
        try {
            begin(RaftNode.Start.FORM, true);
        } finally {
            changing.unlock();
        }
    }

    /// Starts the replica that is on disk, if this member has one.
    void reopen() {
        changing.lock();
        try {
            if (identity.replica()) {
                begin(start(), hasCaughtUp());
            }
        } finally {
            changing.unlock();
        }
    }

    /// Starts an empty replica, so that the leader can add this member. An existing replica is
    /// kept, and its server is restarted if Ratis has closed it.
    void startReplica() {
        changing.lock();
        try {
            if (closed) {
                return;
            }
            if (local != null) {
                revive();
                return;
            }
            folder.deleteReplica();
            remember(identity.withReplica(true));
            begin(RaftNode.Start.REJOIN, false);
        } finally {
            changing.unlock();
        }
        signal.raise();
    }

    /// Deletes the replica and becomes a spare, on the leader's authority.
    ///
    /// @param proof a membership without this member; an outdated one is ignored
    void stopReplica(GroupConfiguration proof) {
        changing.lock();
        try {
            var present = local;
            if (closed
                    || present == null
                    || proof.lists(settings.member())
                    || proof.index() < present.node().view().membership().index()) {
                return;
            }
            LOG.info("Member {} becomes a spare", settings.member());
            local = null;
            present.close();
            remember(identity.withReplica(false));
            folder.deleteReplica();
        } finally {
            changing.unlock();
        }
        leaderChanged();
    }

    /// Redirects this member's reads to other members until the local replica has applied the log
    /// index that they report.
    ///
    /// The stale replica's trust store may lack the leader, if that joined while this member was
    /// offline. This member would then refuse the leader as untrusted and never catch up.
    void missed(long index) {
        current()
                .filter(LocalReplica::isReadable)
                .filter(present -> present.replica().applied().index() < index)
                .ifPresent(present -> {
                    LOG.info("Member {} asks others until it has caught up", settings.member());
                    present.lagsBehind(index);
                    signal.raise();
                    changes.publish(index, ChangeFeed.EVERYTHING);
                });
    }

    /// Restarts the Raft server if Ratis has closed it although the group wants this member.
    void revive() {
        changing.lock();
        try {
            var present = local;
            if (!closed && halted == null && present != null && !present.node().view().isAlive()) {
                present.node().rebuild();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot take part again: {}", e.getMessage());
        } finally {
            changing.unlock();
        }
    }

    @Override
    public void leaderChanged() {
        current().map(present -> present.node().view().leader()).ifPresent(this::logLeader);
        tellLeadership();
    }

    @Override
    public void configurationApplied(long index) {
        Thread.ofVirtual().name("database-role").start(() -> settle(index));
    }

    @Override
    public void halted(DatabaseException cause) {
        LOG.error("Member {} cannot go on with its database", settings.member(), cause);
        var first = halted == null;
        halted = cause;
        if (first) {
            Thread.ofVirtual().name("database-halt").start(this::resumeAfterHalt);
        }
        leaderChanged();
    }

    /// Stops the Raft server after a halt, then tries to reopen the replica, with exponential
    /// backoff, whenever the disk has free space.
    private void resumeAfterHalt() {
        leave();
        while (!signal.await(() -> closed, Deadline.in(pause))) {
            if (folder.hasRoom()) {
                var longer = pause.multipliedBy(2);
                pause = longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE;
                if (tryReopenReplica()) {
                    return;
                }
            }
        }
    }

    /// Closes the Raft server. Waits for a restart in progress, so that the new server is closed.
    private void leave() {
        changing.lock();
        try {
            current().ifPresent(present -> present.node().close());
        } finally {
            changing.unlock();
        }
    }

    private boolean tryReopenReplica() {
        changing.lock();
        try {
            var present = local;
            halted = null;
            // Reopens the replica only if it still exists: the leader may have made this member a
            // spare meanwhile.
            if (!closed && present != null) {
                present.close();
                begin(start(), hasCaughtUp());
                current().ifPresent(resumed -> resumed.lagsBehind(present.neededIndex()));
            }
            LOG.info("Member {} goes on with its database", settings.member());
        } catch (DatabaseException e) {
            halted = e;
            LOG.debug("Cannot go on yet", e);
            return false;
        } finally {
            changing.unlock();
        }
        leaderChanged();
        return true;
    }

    /// Returns whether the replica on disk has applied a membership that lists this member.
    private boolean hasCaughtUp() {
        return identity.roles().containsKey(settings.member());
    }

    private RaftNode.Start start() {
        return identity.isOnlyVoter() ? RaftNode.Start.ALONE : RaftNode.Start.REJOIN;
    }

    @Override
    public void close() {
        changing.lock();
        try {
            closed = true;
            var present = local;
            if (present != null) {
                present.close();
            }
        } finally {
            changing.unlock();
        }
    }

    private synchronized void logLeader(OptionalLong leader) {
        if (leader.isPresent() && !leader.equals(loggedLeader)) {
            LOG.info("Member {} leads the database", leader.getAsLong());
            loggedLeader = leader;
        }
    }

    /// Opens the replica and starts the Raft server. The caller must hold the lock, so that a
    /// membership change applied meanwhile is handled afterwards.
    private void begin(RaftNode.Start start, boolean readable) {
        var replica =
                Replica.open(folder.prepareLive(), folder.root(), settings.migrations(), changes);
        try {
            var node = RaftNode.start(settings, identity.group(), replica, links, this, start);
            requireLog(node, replica);
            var calls = new RaftCalls(links, identity.group());
            var readIndex = new ReadIndex(settings.member(), node, calls);
            local = new LocalReplica(replica, node, readIndex, readable);
        } catch (RuntimeException e) {
            replica.close();
            throw e;
        }
        signal.raise();
    }

    /// Fails if the replica is ahead of its log, which means that log files were lost.
    private void requireLog(RaftNode node, Replica replica) {
        try {
            var logged = node.view().lastLogged();
            if (logged < replica.position().getIndex()) {
                node.close();
                throw new DatabaseException(
                        "the log in %s ends at entry %d, and the database has come to entry %d: files of the log are lost"
                                .formatted(
                                        folder.raft(identity.group()),
                                        logged,
                                        replica.position().getIndex()));
            }
        } catch (IOException e) {
            node.close();
            throw new DatabaseException("cannot read the log: " + e.getMessage(), e);
        }
    }

    /// Adopts an applied membership: records it, makes a new replica readable, and rebuilds the
    /// server if its role has changed. Ignores old memberships replayed after a start.
    private void settle(long index) {
        changing.lock();
        try {
            var present = local;
            if (closed || present == null) {
                return;
            }
            var membership = present.node().view().membership();
            if (membership.index() > index) {
                return;
            }
            remember(identity.with(membership.roles()));
            if (membership.lists(settings.member()) && !present.isReadable()) {
                // Keeps the replica unreadable until it has applied the changes that other members
                // have already reported.
                present.lagsBehind(changes.newest());
                present.becomeReadable();
                changes.publish(index, ChangeFeed.EVERYTHING);
            }
            if (!present.node().view().fitsItsRole()) {
                present.node().rebuild();
            }
        } catch (IOException | RuntimeException e) {
            halted(new DatabaseException("cannot take up the new role: " + e.getMessage(), e));
        } finally {
            changing.unlock();
        }
        tellLeadership();
    }

    private void tellLeadership() {
        signal.raise();
        for (var listener : leadership) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                LOG.error("A listener for changes of the leadership failed", e);
            }
        }
    }

    private void remember(ReplicaIdentity changed) {
        if (!changed.equals(identity)) {
            identity = changed;
            changed.write(settings.folder());
        }
    }
}
