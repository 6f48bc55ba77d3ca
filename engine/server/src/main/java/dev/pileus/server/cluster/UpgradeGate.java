package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.api.UpgradeWait;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.Reader;
import dev.pileus.domain.Schema;
import dev.pileus.domain.members.UpgradeProgress;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.CoalescingTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this member from serving until the database has its program's schema, and migrates the
/// database once all members support that. The gate opens once and stays open. Thread-safe.
public final class UpgradeGate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeGate.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// The pause before a failed schema migration is retried; each attempt writes a backup of the
    /// database.
    private static final Duration RETRY_MIGRATION = Duration.ofMinutes(1);

    /// How long a readiness check waits for the first read of the schema version on a spare, a
    /// member without a database replica.
    private static final Duration FIRST_READ = Duration.ofSeconds(2);

    static final String STARTING = "Daemon is starting up";

    private final ClusterPeers peers;
    private final InstantSource time;
    private final CoalescingTask task;
    private final ChangeSubscription table;
    private final CountDownLatch read = new CountDownLatch(1);
    private final ReentrantLock starting = new ReentrantLock();
    private final Deque<Runnable> deferred = new ArrayDeque<>();
    private volatile boolean open;
    private volatile boolean closed;
    private volatile Optional<String> reason = Optional.empty();
    private volatile Optional<FailedMigration> failure = Optional.empty();

    private record FailedMigration(Instant at, String cause) {}

    private UpgradeGate(ClusterPeers peers, InstantSource time) {
        this.peers = peers;
        this.time = time;
        var local = peers.database().current().localSchemaVersion();
        this.open = local.equals(Optional.of(Schema.version()));
        if (local.isPresent() && !open) {
            this.reason = Optional.of(STARTING);
        }
        this.task = CoalescingTask.start("upgrade", this::follow);
        this.table = peers.database().watch(TableListener.of(Set.of("nodes"), this::recheck));
    }

    private void recheck() {
        if (!open) {
            task.ask();
        }
    }

    /// Creates the gate, which is open at once if the local replica has this program's schema.
    public static UpgradeGate start(ClusterPeers peers, InstantSource time) {
        var gate = new UpgradeGate(peers, time);
        gate.task.ask();
        return gate;
    }

    public boolean isOpen() {
        return open;
    }

    /// Runs a task now if the database has this program's schema, and otherwise in the background
    /// once it has. A deferred task is retried after a database error.
    public void whenOpen(Runnable work) {
        starting.lock();
        try {
            if (!open || !deferred.isEmpty()) {
                deferred.add(work);
                task.ask();
                return;
            }
        } finally {
            starting.unlock();
        }
        work.run();
    }

    /// Checks that the database has this program's schema, so that this member may serve requests.
    ///
    /// @throws ApiException 503 with the reason if it may not serve
    /// @throws DatabaseException if this member is a spare, without a replica, and cannot read the
    ///   schema
    public void requireOpen() {
        if (!open) {
            update();
            refuseIfWaiting();
        }
    }

    /// Throws a 503 error if this member is known to be waiting for a schema upgrade. Unlike
    /// [#requireOpen], it needs no database: a spare that cannot reach the database passes.
    void requireNotWaiting() {
        try {
            if (!open) {
                var _ = read.await(FIRST_READ.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        refuseIfWaiting();
    }

    private void refuseIfWaiting() {
        var known = reason;
        if (!open && known.isPresent()) {
            throw new ApiException(503, known.get());
        }
    }

    /// Migrates the database schema of a standalone server right away; in a cluster, a periodic
    /// task of the leader does so.
    public void migrateIfStandalone() {
        if (peers.database().current().localSchemaVersion().isPresent()
                && !peers.here().isClustered()) {
            migrate();
        }
    }

    /// Migrates the database if all other members have announced a newer schema. Called on the
    /// leader, by one thread at a time.
    public void migrate() {
        var now = time.instant();
        if (open
                || failure.filter(last -> now.isBefore(last.at().plus(RETRY_MIGRATION)))
                        .isPresent()) {
            return;
        }
        try {
            var progress = peers.database().readLatest(UpgradeProgress::read);
            if (progress.schema() < Schema.version()
                    && progress.othersAreAhead(peers.here().id())) {
                var version = peers.database().current().migrate(progress.announced());
                if (version > progress.schema()) {
                    LOG.info(
                            "Migrated the database from schema {} to {}",
                            progress.schema(),
                            version);
                }
            }
            failure = Optional.empty();
            update();
        } catch (NoLeaderException e) {
            LOG.warn("The database is migrated later: {}", e.getMessage());
        } catch (DatabaseException e) {
            LOG.error("Cannot migrate the database: {}", e.getMessage());
            failure = Optional.of(new FailedMigration(now, String.valueOf(e.getMessage())));
        }
    }

    private void follow() {
        try {
            if (!open) {
                update();
            }
            if (open) {
                runDeferred();
                return;
            }
        } catch (DatabaseException e) {
            LOG.debug("Waits for the cluster's database: {}", e.getMessage());
        }
        task.askAfter(RETRY);
    }

    private void update() {
        var own = peers.here().id();
        var now = peers.database().readStale(reader -> reason(reader, own));
        if (now.isEmpty()) {
            open = true;
            task.ask();
        } else if (!now.equals(reason)) {
            reason = now;
            LOG.warn("{}", now.get());
        }
        read.countDown();
    }

    /// Returns why this member may not serve requests with the database's current schema; empty if
    /// it may.
    private Optional<String> reason(Reader reader, long own) {
        var schema = UpgradeProgress.schema(reader);
        if (schema == Schema.version()) {
            return Optional.empty();
        }
        if (schema > Schema.version()) {
            return Optional.of(
                    "The database has schema %d and this program supports %d: install the newer Pileus on this member"
                            .formatted(schema, Schema.version()));
        }
        var progress = UpgradeProgress.read(reader);
        var message = progress.waitingMessage(Schema.version());
        var cause =
                failure.map(last -> "; the last attempt has failed: " + last.cause()).orElse("");
        // Reports the wait for the upgrade only once the replica holds this member's own version
        // announcement, which shows that it has caught up with the leader.
        return progress.members().stream()
                .filter(member ->
                        member.id() == own && member.version().schema() == Schema.version())
                .findFirst()
                .map(member -> UpgradeWait.refusal(member.name(), message) + cause)
                .or(() -> Optional.of(STARTING));
    }

    private void runDeferred() {
        starting.lock();
        try {
            while (!closed && !deferred.isEmpty()) {
                try {
                    deferred.element().run();
                } catch (DatabaseException e) {
                    throw e;
                } catch (RuntimeException e) {
                    LOG.error("Cannot do all that the start of this member needs", e);
                }
                deferred.remove();
            }
        } finally {
            starting.unlock();
        }
    }

    /// Discards the tasks that wait for the schema upgrade, and waits for one that is already
    /// running.
    @Override
    public void close() {
        closed = true;
        table.close();
        task.close();
        starting.lock();
        try {
            deferred.clear();
        } finally {
            starting.unlock();
        }
    }
}
