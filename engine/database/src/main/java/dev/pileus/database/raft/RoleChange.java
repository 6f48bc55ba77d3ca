package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the members' database roles; runs on the leader.
final class RoleChange {
    private static final Logger LOG = LoggerFactory.getLogger(RoleChange.class);
    private static final Duration READY = Duration.ofSeconds(5);
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofSeconds(5);
    private static final Duration TRANSFER = Duration.ofSeconds(5);
    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration WHOLE_CHANGE = Duration.ofMinutes(2);

    private final long self;
    private final RaftCalls calls;
    private final ReplicaLifecycle lifecycle;
    private final GroupSignal signal;
    private final ReentrantLock oneAtATime = new ReentrantLock();

    RoleChange(long self, RaftCalls calls, ReplicaLifecycle lifecycle, GroupSignal signal) {
        this.self = self;
        this.calls = calls;
        this.lifecycle = lifecycle;
        this.signal = signal;
    }

    /// Changes the membership to the wanted roles, step by step. A failure may leave some steps
    /// done; another call resumes from there.
    ///
    /// @param wanted members it does not name become spares
    void assign(Map<Long, RaftRole> wanted) {
        var goal = new GroupConfiguration(0, wanted).roles();
        if (!goal.containsValue(RaftRole.VOTER)) {
            throw new DatabaseException("a database needs at least one voter");
        }
        oneAtATime.lock();
        try {
            changeWithRetries(goal);
        } catch (IOException e) {
            throw new DatabaseException("cannot change the roles: " + e.getMessage(), e);
        } finally {
            oneAtATime.unlock();
        }
    }

    /// Makes another voter the leader.
    void transferLeadership(long to) {
        try {
            var node = leading();
            // Probes the target member first: Ratis would wait for a member that has just stopped.
            calls.call(to, RequestKind.STATUS, new byte[0], ANSWER);
            node.transferLeadership(to, TRANSFER);
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot hand leadership to member %d: %s".formatted(to, e.getMessage()), e);
        }
    }

    /// Transfers leadership to a reachable voter if this member leads, to avoid an election
    /// timeout.
    void handOverBeforeStop() {
        var node = lifecycle.current().map(LocalReplica::node).filter(it -> it.view().leads());
        if (node.isEmpty()) {
            return;
        }
        for (var heir : node.get().view().membership().with(RaftRole.VOTER)) {
            if (heir != self && takesOver(node.get(), heir)) {
                return;
            }
        }
    }

    private boolean takesOver(RaftNode node, long heir) {
        try {
            calls.call(heir, RequestKind.STATUS, new byte[0], ANSWER);
            node.transferLeadership(heir, TRANSFER);
            return signal.await(() -> !node.view().leads(), Deadline.in(TRANSFER));
        } catch (IOException e) {
            LOG.debug("Member {} does not take over: {}", heir, e.getMessage());
            return false;
        }
    }

    /// Runs the change, and retries if this member loses leadership and is elected again. A voter
    /// pauses when it takes up its role, which in a small group can cost the leader its majority.
    private void changeWithRetries(Map<Long, RaftRole> goal) throws IOException {
        for (var attempt = 1; ; attempt++) {
            try {
                change(goal);
                return;
            } catch (NotLeaderException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                LOG.info("Lost the lead during a change of roles: {}", e.getMessage());
            } catch (IOException e) {
                var node =
                        lifecycle.current().map(LocalReplica::node).filter(it -> it.view().leads());
                if (node.isPresent() && node.get().view().hasWrongConnections()) {
                    electAnew(node.get());
                }
                throw e;
            }
        }
    }

    private static void electAnew(RaftNode node) throws IOException {
        LOG.info("A new election clears what is left of a change that was cut short, or failed");
        node.stepDown(TRANSFER);
    }

    private void change(Map<Long, RaftRole> goal) throws IOException {
        var node = leading();
        if (node.view().hasWrongConnections()) {
            electAnew(node);
            node = leading();
        }
        var before = node.view().membership().roles();
        for (var member : goal.keySet()) {
            if (!before.containsKey(member)) {
                // check that every new member is reachable before anything is changed
                calls.call(member, RequestKind.STATUS, new byte[0], CALL);
            }
        }
        // a leader cannot demote itself: it makes the other changes, then transfers leadership
        var mine = goal.get(self) == RaftRole.VOTER ? goal : keeping(goal);
        for (var step : RoleSteps.between(before, mine)) {
            make(node, step);
        }
        if (!mine.equals(goal)) {
            handOver(node, goal);
            return;
        }
        var membership = node.view().membership();
        for (var member : before.keySet()) {
            if (!goal.containsKey(member)) {
                retire(member, membership);
            }
        }
    }

    private void make(RaftNode node, Map<Long, RaftRole> step) throws IOException {
        LOG.info("The database's roles become {}", step);
        var before = node.view().membership().roles();
        for (var member : step.keySet()) {
            if (!before.containsKey(member)) {
                calls.call(member, RequestKind.START_REPLICA, new byte[0], CALL);
            }
        }
        node.change(step);
        var after = node.view().membership();
        for (var member : step.keySet()) {
            if (member != self && step.get(member) != before.get(member)) {
                awaitSettled(member, after);
            }
        }
    }

    /// Waits up to 5 seconds for a member to run in its new role. The member may pause for a
    /// second, and the next membership change must not depend on it meanwhile: with two voters the
    /// leader would lose its majority.
    private void awaitSettled(long member, GroupConfiguration membership) {
        var deadline = Deadline.in(SETTLING);
        while (!isSettled(member, membership) && !deadline.passed()) {
            signal.await(PAUSE);
        }
    }

    private boolean isSettled(long member, GroupConfiguration membership) {
        try {
            var status =
                    ReplicaStatus.decode(
                            calls.call(member, RequestKind.STATUS, new byte[0], ANSWER));
            return status.settled() && status.membership().index() >= membership.index();
        } catch (IOException e) {
            return false;
        }
    }

    private Map<Long, RaftRole> keeping(Map<Long, RaftRole> goal) {
        var kept = new HashMap<>(goal);
        kept.put(self, RaftRole.VOTER);
        return kept;
    }

    private void handOver(RaftNode node, Map<Long, RaftRole> goal) throws IOException {
        for (var heir : new GroupConfiguration(0, goal).with(RaftRole.VOTER)) {
            if (takesOver(node, heir)) {
                finishAt(heir, goal);
                return;
            }
        }
        throw new DatabaseException("none of the other voters took over from member " + self);
    }

    private void finishAt(long heir, Map<Long, RaftRole> goal) throws IOException {
        var content = new ByteWriter();
        new GroupConfiguration(0, goal).encode(content);
        var deadline = Deadline.in(TRANSFER);
        while (true) {
            try {
                calls.call(heir, RequestKind.ASSIGN, content.toBytes(), WHOLE_CHANGE);
                return;
            } catch (IOException e) {
                if (deadline.passed()) {
                    throw e;
                }
                // Pauses and retries: the new leader may not be ready yet.
                signal.await(deadline.atMost(PAUSE));
            }
        }
    }

    private void retire(long member, GroupConfiguration membership) {
        var proof = new ByteWriter();
        membership.encode(proof);
        try {
            calls.call(member, RequestKind.STOP_REPLICA, proof.toBytes(), CALL);
        } catch (IOException e) {
            // Only logs the failure: the member's `RemovalWatch` detects the removal when it
            // returns.
            LOG.info("Member {} has no role any more, but does not answer", member);
        }
    }

    /// Returns the Raft server, waiting up to 5 seconds for this member to be a ready leader. A
    /// member that shuts down transfers leadership and immediately asks the new leader to demote
    /// it; it would stay a voter if that request were refused.
    private RaftNode leading() {
        lifecycle.checkHealth();
        if (!signal.await(this::leads, Deadline.in(READY))) {
            throw new DatabaseException("only the leader of the database can do this");
        }
        return lifecycle.current().map(LocalReplica::node).orElseThrow();
    }

    private boolean leads() {
        return lifecycle.current().filter(local -> local.node().view().leads()).isPresent();
    }

    /// Plans the steps between two memberships. Voters are added and removed one at a time, so that
    /// consecutive majorities overlap (Ratis refuses anything else). A member never switches
    /// directly between voter and stand-by, but leaves the group in between. A leader elected
    /// during such a transition would open two connections to it, after which Ratis 3.3.1 fails
    /// permanently.
    static final class RoleSteps {
        private RoleSteps() {}

        /// Returns the memberships to commit, in order, excluding the current one.
        static List<Map<Long, RaftRole>> between(
                Map<Long, RaftRole> current, Map<Long, RaftRole> wanted) {
            var steps = new ArrayList<Map<Long, RaftRole>>();
            var state = new HashMap<>(current);
            for (var member : new TreeSet<>(wanted.keySet())) {
                if (wanted.get(member) == RaftRole.VOTER && state.get(member) != RaftRole.VOTER) {
                    if (state.remove(member) != null) {
                        steps.add(Map.copyOf(state));
                    }
                    state.put(member, RaftRole.VOTER);
                    steps.add(Map.copyOf(state));
                }
            }
            for (var member : new TreeSet<>(current.keySet())) {
                if (state.get(member) == RaftRole.VOTER && wanted.get(member) != RaftRole.VOTER) {
                    state.remove(member);
                    steps.add(Map.copyOf(state));
                }
            }
            if (!state.equals(wanted)) {
                steps.add(Map.copyOf(wanted));
            }
            return steps;
        }
    }
}
