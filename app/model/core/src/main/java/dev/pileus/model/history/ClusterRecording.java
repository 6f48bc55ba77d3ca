package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.connections.ClusterConnection;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The recording of one open connection: finds the cluster's file, and runs its recorder. All
/// methods block. Thread-safe.
public final class ClusterRecording implements AutoCloseable {
    private final HistoryFolder folder;
    private final ClusterConnection connection;
    private final LiveCluster cluster;
    private final InstantSource time;

    /// The shutdown hook that ends the recording period if the process exits without closing the
    /// cluster.
    private final Thread atExit = Thread.ofPlatform().name("history-exit").unstarted(this::stop);

    private @Nullable HistoryRecorder recorder;

    private boolean closed;

    /// Creates the recording without starting it; see [#start].
    public ClusterRecording(
            HistoryFolder folder,
            ClusterConnection connection,
            LiveCluster cluster,
            InstantSource time) {
        this.folder = folder;
        this.connection = connection;
        this.cluster = cluster;
        this.time = time;
    }

    /// Returns whether the server information has been read and no part of the cluster's state is
    /// still pending, so that recording can start.
    public static boolean canStart(ClusterImage image) {
        return image.isRead() && image.pending().isEmpty();
    }

    /// Starts recording the cluster's history. Call it only when [#canStart] is true.
    ///
    /// @return empty if this is closed already
    public synchronized Optional<HistoryRecorder> start(List<Supplier<HistoryTrack>> tracks) {
        if (closed) {
            return Optional.empty();
        }
        var store = folder.of(connection.cluster(cluster.image()));
        var started =
                new HistoryRecorder(
                        store,
                        tracks.stream().map(Supplier::get).toList(),
                        time,
                        HistoryRecorder.SIZE_LIMIT);
        recorder = started;

        started.start(cluster);
        Runtime.getRuntime().addShutdownHook(atExit);
        return Optional.of(started);
    }

    /// Writes the pending entries and stops recording; nothing is written after it returns.
    @Override
    public void close() {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // Ignores that the JVM is already exiting: the shutdown hook will run and find the
            // recorder stopped.
        }
    }

    private synchronized void stop() {
        closed = true;
        if (recorder != null) {
            recorder.close();
        }
    }
}
