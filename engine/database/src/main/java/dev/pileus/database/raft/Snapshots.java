package dev.pileus.database.raft;

import dev.pileus.base.DurableFiles;
import dev.pileus.database.DatabaseException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages snapshots: complete copies of the replica in Ratis' storage folder. The log is purged up
/// to a snapshot, so each one is synced to disk first, also one that the leader has sent.
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final Replica replica;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private volatile @Nullable SingleFileSnapshotInfo latest;

    /// The folder in which Ratis assembles a snapshot from the leader; null before [#open].
    private volatile @Nullable File arrivals;

    private boolean paused;

    Snapshots(Replica replica) {
        this.replica = replica;
    }

    SimpleStateMachineStorage storage() {
        return storage;
    }

    /// Returns the newest snapshot, or null. Cached, because Ratis calls this for every heartbeat
    /// and its own storage would list the folder each time.
    @Nullable SingleFileSnapshotInfo latest() {
        return latest;
    }

    /// Loads the newest snapshot, and restores it if the live file is older.
    ///
    /// @return the position after which Ratis replays the log
    TermIndex open(RaftStorage raft) throws IOException {
        storage.init(raft);
        arrivals = raft.getStorageDir().getTmpDir();
        var found = storage.loadLatestSnapshot();
        latest = found;
        if (found == null) {
            return TermIndex.INITIAL_VALUE;
        }
        if (replica.position().getIndex() < found.getIndex()) {
            // Restores the replica from the snapshot: after a loss of power the live file, which is
            // not synced, may be older.
            replica.restore(found.getFile().getPath());
        }
        return found.getTermIndex();
    }

    /// Waits for a snapshot in progress and suspends new ones until [#installed], because Ratis is
    /// about to replace the snapshot folder.
    ///
    /// Also syncs the snapshot that has arrived. Ratis does not, and may delete the log before it
    /// calls [#installed].
    synchronized void pause() {
        paused = true;
        var arrived = arrivals;
        try {
            if (arrived != null && arrived.isDirectory()) {
                DurableFiles.syncTree(arrived.toPath());
            }
        } catch (IOException e) {
            // Only logs the error: the sync is repeated after the snapshot has been moved into
            // place, and a failure then is thrown.
            LOG.warn("Cannot sync the snapshot that has arrived: {}", e.getMessage());
        }
    }

    /// Restores the replica from the snapshot that the leader has sent, and resumes snapshots.
    synchronized TermIndex installed() throws IOException {
        var sent = storage.loadLatestSnapshot();
        if (sent == null) {
            throw new IOException("the snapshot that was sent is not in its folder");
        }
        DurableFiles.syncTree(sent.getFile().getPath().resolveSibling(""));
        replica.restore(sent.getFile().getPath());
        latest = sent;
        paused = false;
        return sent.getTermIndex();
    }

    /// Makes a snapshot, unless the newest one is up to date.
    ///
    /// @return the index of its last entry; negative after [#pause]
    synchronized long take() throws IOException {
        if (paused) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        var position = replica.position();
        var before = latest;
        var newest = before == null ? RaftLog.INVALID_LOG_INDEX : before.getIndex();
        if (position.getIndex() <= newest) {
            return newest;
        }
        var file = storage.getSnapshotFile(position.getTerm(), position.getIndex()).toPath();
        try {
            write(file);
        } catch (DatabaseException e) {
            throw new IOException(e);
        }
        var md5 = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        var taken =
                new SingleFileSnapshotInfo(
                        new FileInfo(file, md5), position.getTerm(), position.getIndex());
        storage.updateLatestSnapshot(taken);
        latest = taken;
        return position.getIndex();
    }

    private void write(Path file) throws IOException {
        var unfinished = file.resolveSibling("unfinished-copy");
        Files.deleteIfExists(unfinished);
        replica.backup(unfinished);
        DurableFiles.replace(unfinished, file);
    }
}
