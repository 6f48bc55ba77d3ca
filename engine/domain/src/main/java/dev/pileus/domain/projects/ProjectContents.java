package dev.pileus.domain.projects;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Map;

/// Reports and checks the resources of one kind, such as profiles or networks, within projects.
public interface ProjectContents {
    /// Returns the URLs of the project's resources of this kind, for its `used_by` list.
    List<String> urls(Reader reader, StoredProject project);

    /// Returns the URLs of the resources that make the project count as non-empty, which prevents
    /// its deletion, renaming or a change of its features.
    default List<String> obstacles(Reader reader, StoredProject project) {
        return urls(reader, project);
    }

    /// Returns a batch that creates the initial resources, such as the default profile, of a new
    /// project or of an empty project whose features change.
    ///
    /// @param project its name; its row is inserted earlier in the same batch
    /// @param config the project's new configuration
    default Batch furnish(String project, Map<String, String> config) {
        return Batch.empty();
    }

    /// Returns the project's current usage for the `limits.*` keys, by resource name such as `cpu`
    /// or `networks`.
    default Map<String, Long> usage(Reader reader, StoredProject project) {
        return Map.of();
    }

    /// Rejects limits below the current usage, and restrictions that existing objects violate.
    ///
    /// @param config the project's proposed configuration
    /// @return a batch to write with the new limits; it conflicts if the usage has changed by then
    /// @throws dev.pileus.api.ApiException 400
    default Batch checkLimits(Reader reader, StoredProject project, Map<String, String> config) {
        return Batch.empty();
    }
}
