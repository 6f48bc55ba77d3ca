package dev.pileus.database.raft;

import dev.pileus.database.migration.Migrations;
import dev.pileus.database.raft.wire.ChannelClients.PeerTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The configuration and dependencies of a replicated database.
///
/// @param member this member's id, which must never be used for another member
/// @param folder used only by the database; created when missing
/// @param random generates ids that must not collide between members: a SecureRandom
public record RaftSettings(
        long member,
        Path folder,
        Migrations migrations,
        PeerTransport transport,
        PeerBook peers,
        RaftTiming timing,
        RandomGenerator random,
        LogKeeping log) {
    /// Creates settings with the default log retention.
    public RaftSettings(
            long member,
            Path folder,
            Migrations migrations,
            PeerTransport transport,
            PeerBook peers,
            RaftTiming timing,
            RandomGenerator random) {
        this(member, folder, migrations, transport, peers, timing, random, LogKeeping.DEFAULT);
    }

    /// The retention policy of the Raft log.
    ///
    /// @param snapshotEvery the number of entries after which a snapshot is taken and the log
    ///   purged
    /// @param keptEntries the number of entries that a purge keeps for briefly offline members; a
    ///   member that missed more gets a snapshot
    /// @param segmentBytes the maximum size of a log segment file
    public record LogKeeping(long snapshotEvery, long keptEntries, int segmentBytes) {
        public static final LogKeeping DEFAULT = new LogKeeping(10_000, 2_000, 8 << 20);
    }

    /// Lists the cluster members known to this member; may be out of date.
    public interface PeerBook {
        /// The ids of all members of the cluster.
        Set<Long> members();

        /// Returns the ids of the members with a replica, to which a spare sends its requests.
        Set<Long> databaseMembers();
    }

    /// The election and request timeouts.
    ///
    /// @param electionMin the minimum time without a message from the leader after which a follower
    ///   starts an election; the actual time is random, up to electionMax. Below 500 ms a busy
    ///   machine never elects a leader. The leader sends two heartbeats in this time, which is most
    ///   of an idle member's work
    /// @param timeout how long a read or write may search for a leader before it fails
    public record RaftTiming(Duration electionMin, Duration electionMax, Duration timeout) {
        public static final RaftTiming DEFAULT =
                new RaftTiming(
                        Duration.ofMillis(1300), Duration.ofMillis(2600), Duration.ofSeconds(10));
    }
}
