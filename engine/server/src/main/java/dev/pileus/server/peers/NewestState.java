package dev.pileus.server.peers;

import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.server.http.HttpServer.Freshness;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes requests wait until this member has caught up with the cluster's database. After a failure
/// to reach a quorum, uses a short timeout until catching up succeeds again.
public final class NewestState implements Freshness {
    private static final Logger LOG = LoggerFactory.getLogger(NewestState.class);

    /// How long a request waits for this member to catch up with the cluster's database; longer
    /// than a leader election.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// How long a request waits to catch up after an earlier attempt found no quorum; long enough
    /// for a reachable quorum to respond.
    private static final Duration MOMENT = Duration.ofMillis(300);

    private final Database database;
    private final AtomicBoolean lost = new AtomicBoolean();

    /// Creates the check that makes requests wait until this member has applied the latest writes
    /// of the given database.
    public NewestState(Database database) {
        this.database = database;
    }

    @Override
    public boolean await() {
        try {
            database.catchUp(lost.get() ? MOMENT : TIMEOUT);
            if (lost.compareAndSet(true, false)) {
                LOG.info("Requests are answered with the cluster's newest state again");
            }
            return true;
        } catch (DatabaseException e) {
            if (lost.compareAndSet(false, true)) {
                LOG.warn("Requests are answered with what this member has: {}", e.getMessage());
            }
            return false;
        }
    }
}
