package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.connections.ClusterRegistry;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/// The folder `history`, with one file for each [ClusterIdentity#history].
///
/// @param configuration the console's configuration directory
public record HistoryFolder(Path configuration) {
    /// Returns the history of a cluster, whose file need not exist.
    public HistoryStore of(ClusterIdentity cluster) {
        return new HistoryStore(configuration.resolve("history", cluster.history() + ".db"));
    }

    /// Does the same for a cluster whose server information has been read. Blocks.
    public HistoryStore of(ClusterImage image) {
        return of(new ClusterRegistry(configuration).read().of(image));
    }

    /// Returns the history of a cluster, if one was begun or turned off. Blocks.
    public Optional<HistoryStore> find(ClusterIdentity cluster) {
        return Optional.of(of(cluster))
                .filter(store -> store.file().exists() || store.file().isOff());
    }

    /// Adds the rolling maintenance, the repairs and the failed plans of a connection to the
    /// cluster's history, if this computer has one. Does not block.
    ///
    /// @param image returns the newest state of the cluster, or [ClusterImage#nothing]
    public void recordWork(
            ClusterConnection connection, Supplier<ClusterImage> image, InstantSource time) {
        connection
                .workEvents()
                .subscribe(event ->
                        new WorkRecorder(of(connection.lastCluster()).file(), image.get())
                                .record(event, time.instant()));
    }
}
