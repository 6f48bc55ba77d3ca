package dev.pileus.model.hosts;

import dev.pileus.model.connections.ClusterIdentity;
import java.nio.file.Path;
import java.util.Optional;

/// The name of a cluster's file among the rolling runs.
///
/// @param id the ID of the cluster
/// @param earlier the fingerprint under which an earlier release has saved the file, if another
public record ClusterKey(String id, Optional<String> earlier) {
    /// Looks for the file of a cluster in a folder; blocks.
    public static ClusterKey in(Path folder, ClusterIdentity cluster) {
        var found = cluster.name(name -> folder.resolve(name + ".json"));
        return new ClusterKey(
                cluster.id(), Optional.of(found).filter(name -> !name.equals(cluster.id())));
    }

    public String name() {
        return earlier.orElse(id);
    }
}
