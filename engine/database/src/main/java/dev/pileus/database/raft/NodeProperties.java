package dev.pileus.database.raft;

import dev.pileus.database.raft.RaftSettings.LogKeeping;
import dev.pileus.database.raft.RaftSettings.RaftTiming;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// Configures Ratis where its defaults do not suit a small database in a small process.
final class NodeProperties {
    /// The maximum size of a log entry, which holds one batch of statements.
    static final int ENTRY_BYTES = 4 << 20;

    private NodeProperties() {}

    /// Returns the Ratis configuration for this member's Raft server.
    ///
    /// @param alone whether this member is the only voter, which can elect itself without delay
    static RaftProperties of(Path folder, RaftSettings settings, boolean alone) {
        var properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new PeerRpcType());
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, folder.resolve("removed").toFile());
        elections(properties, settings.timing(), alone);
        log(properties, settings.log());
        snapshots(properties, settings.log());
        // Raises the JVM pause after which Ratis closes the server to one day, so that it survives
        // a laptop's suspend.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(1, TimeUnit.DAYS));
        // Limits Ratis' retry cache to one second: `Proposers` detects retries, and the default
        // would keep a minute of replies in memory.
        RaftServerConfigKeys.RetryCache.setExpiryTime(
                properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
        return properties;
    }

    private static void elections(RaftProperties properties, RaftTiming timing, boolean alone) {
        var min = millis(timing.electionMin().toMillis());
        var max = millis(timing.electionMax().toMillis());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, max);
        // Halves the first election timeout, or all but removes it for a sole voter: at startup
        // there is no known leader whose pause could be mistaken for a failure.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, alone ? millis(5) : min.multiply(0.5));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, alone ? millis(20) : max.multiply(0.5));
        // Keeps the wait after a leader steps down short: a leader that lost its majority may be
        // the only electable member when the majority returns. Ratis also uses this value as the
        // JVM pause after which a leader steps down.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, max);
        // Sets the delay between attempts to reach an unavailable member.
        RaftServerConfigKeys.Rpc.setSleepTime(properties, millis(100));
        RaftServerConfigKeys.setStagingTimeout(
                properties, TimeDuration.valueOf(20, TimeUnit.SECONDS));
    }

    private static void log(RaftProperties properties, LogKeeping log) {
        var segment = SizeInBytes.valueOf(log.segmentBytes());
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, segment);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, segment);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
                properties, SizeInBytes.valueOf(ENTRY_BYTES + (64 << 10)));
        // Makes the write buffer larger than the log appender's buffer limit; otherwise Ratis
        // refuses to start.
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(ENTRY_BYTES + (128 << 10)));
        // Purges the log even if a member is offline; that member gets a snapshot when it returns.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, log.keptEntries());
    }

    private static void snapshots(RaftProperties properties, LogKeeping log) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, log.snapshotEvery());
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
                properties, SizeInBytes.valueOf("1MB"));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
