package dev.pileus.server.cluster;

import dev.pileus.domain.members.Heartbeats;
import dev.pileus.domain.members.RolesService;
import dev.pileus.server.peers.CoalescingTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the leader's periodic work while this member leads: heartbeats, role assignment, and tasks
/// such as the removal of expired entries. Heartbeats have a thread of their own, since a role
/// change or a task may take longer than the offline threshold.
final class Leadership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private static final Duration RETRY = Duration.ofSeconds(1);

    /// The pause of a member that does not lead; [#wake] ends it after an election.
    private static final Duration FOLLOWING = Duration.ofSeconds(5);

    private final BooleanSupplier leads;
    private final LongSupplier own;
    private final Heartbeats heartbeats;
    private final RolesService roles;
    private final List<Runnable> chores;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;
    private final CoalescingTask duties;
    private volatile boolean closed;

    /// Creates the leader's loop of heartbeat rounds, without starting it.
    ///
    /// @param leads whether this member is the leader now
    /// @param chores additional tasks to run in each round
    Leadership(
            BooleanSupplier leads,
            LongSupplier own,
            Heartbeats heartbeats,
            RolesService roles,
            List<Runnable> chores) {
        this.leads = leads;
        this.own = own;
        this.heartbeats = heartbeats;
        this.roles = roles;
        this.chores = List.copyOf(chores);
        this.thread = Thread.ofVirtual().name("leadership").unstarted(this::run);
        this.duties = CoalescingTask.start("leader-tasks", this::runDuties);
    }

    void start() {
        thread.start();
    }

    /// Starts the next heartbeat round immediately, after a possible change of the leader, a role
    /// or a member.
    void wake() {
        news.release();
    }

    private void run() {
        while (!closed) {
            var pause = RETRY;
            try {
                if (leads.getAsBoolean()) {
                    round();
                    pause = heartbeats.interval();
                } else {
                    heartbeats.standDown();
                    pause = FOLLOWING;
                }
            } catch (RuntimeException e) {
                LOG.warn("A round of the leader failed: {}", e.getMessage());
            }
            if (!await(pause)) {
                return;
            }
        }
    }

    private void round() {
        try {
            heartbeats.round(own.getAsLong());
        } finally {
            duties.ask();
        }
    }

    private void runDuties() {
        if (!leads.getAsBoolean()) {
            return;
        }
        try {
            roles.rebalance();
        } catch (RuntimeException e) {
            // Only logs the failure: the next round continues the role assignment from the roles
            // reached so far.
            LOG.warn("Cannot give out the database's roles: {}", e.getMessage());
        }
        for (var chore : chores) {
            try {
                chore.run();
            } catch (RuntimeException e) {
                LOG.warn("A task of the leader failed: {}", e.getMessage());
            }
        }
    }

    private boolean await(Duration pause) {
        try {
            news.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
            news.drainPermits();
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        duties.close();
    }
}
