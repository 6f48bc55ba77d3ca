package dev.pileus.model.connections;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/// The names under which this computer files what it stores of one cluster. They outlive the
/// cluster's certificate, its addresses and any one member; see [ClusterRegistry].
///
/// @param names its ID, followed by the fingerprints under which earlier releases may have filed it
/// @param history the ID of the client's history
/// @param journals the IDs of its backup journals. The first is for a new one; the others are of
///   earlier releases.
/// @param traits what is known of the cluster
public record ClusterIdentity(
        List<String> names, String history, List<String> journals, ClusterTraits traits) {
    public ClusterIdentity {
        names = List.copyOf(names);
        journals = List.copyOf(journals);
    }

    /// Returns the ID, which is valid on this computer only, and safe in a path.
    public String id() {
        return names.getFirst();
    }

    /// Returns the first name under which a file or folder exists, or else the ID. Blocks.
    ///
    /// @param path returns the path for a name
    public String name(Function<String, Path> path) {
        return names.stream()
                .filter(name -> Files.exists(path.apply(name)))
                .findFirst()
                .orElse(id());
    }

    /// Returns the path for that [#name].
    public Path locate(Function<String, Path> path) {
        return path.apply(name(path));
    }
}
