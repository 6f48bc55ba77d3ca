package dev.pileus.server.cluster;

import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.raft.DatabaseOrigin;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.HeartbeatDocument;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Switches this member to a database that was recovered on another member after a permanent loss
/// of quorum (`recover-from-quorum-loss`).
///
/// The recovered database has a new id, and its leader's heartbeats name the database it continues.
/// A surviving member of the old one follows automatically once that has had no quorum for 20
/// seconds. If the member has writes that the recovered database lacks, an administrator must
/// decide (`--follow`). Thread-safe.
final class RecoveredDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredDatabase.class);

    /// How long the quorum must be missing before this member switches to a recovered database;
    /// longer than an election or a restart.
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Duration ATTEMPT = Duration.ofSeconds(3);

    private final ClusterPeers peers;
    private final InstantSource time;
    private final AtomicBoolean looking = new AtomicBoolean();

    private Optional<Loss> loss = Optional.empty();

    /// A period in which every check found the local database without a quorum.
    private record Loss(Instant since, Instant seen) {}

    RecoveredDatabase(ClusterPeers peers, InstantSource time) {
        this.peers = peers;
        this.time = time;
    }

    /// Checks in the background whether this member should switch to the recovered database of a
    /// heartbeat's sender.
    ///
    /// @param beat a heartbeat from the leader of another database
    void heardOf(HeartbeatDocument beat) {
        beat.origin()
                .filter(peers.database().current()::isContinuedBy)
                .filter(origin -> !looking.getAndSet(true))
                .ifPresent(origin ->
                        Thread.ofVirtual()
                                .name("recovered-database")
                                .start(() -> look(beat, origin)));
    }

    private void look(HeartbeatDocument beat, DatabaseOrigin origin) {
        try {
            if (hasMajority()) {
                loss = Optional.empty();
                return;
            }
            var now = time.instant();
            var since =
                    loss.filter(before -> before.seen().plus(PATIENCE).isAfter(now))
                            .map(Loss::since)
                            .orElse(now);
            loss = Optional.of(new Loss(since, now));
            if (!since.plus(PATIENCE).isAfter(now)) {
                loss = Optional.empty();
                follow(beat, origin);
            }
        } finally {
            looking.set(false);
        }
    }

    private boolean hasMajority() {
        try {
            peers.database().catchUp(ATTEMPT);
            return true;
        } catch (NoLeaderException lost) {
            return false;
        }
    }

    private void follow(HeartbeatDocument beat, DatabaseOrigin origin) {
        LOG.warn(
                "The majority of the database is lost: goes on with {}, which member {} has recovered",
                beat.group(),
                beat.leader());
        var databases = peers.databases();
        try {
            // Switches databases while no write is in progress; `follow` then checks again for
            // local writes that the recovered database lacks.
            peers.database().change(() -> databases.follow(beat.group(), origin));
        } catch (DatabaseException e) {
            LOG.error("Cannot follow the recovered database: {}", e.getMessage());
            peers.database().change(databases::reopen);
        }
        if (peers.shares(beat.group())) {
            peers.told(beat.beat().database());
        }
    }
}
