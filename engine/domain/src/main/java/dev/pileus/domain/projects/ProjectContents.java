package dev.pileus.domain.projects;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Map;

/// Reports and checks the objects of one kind, such as profiles or networks, within projects.
public interface ProjectContents {
    /// Returns the URLs of the objects in the project.
    List<String> urls(Reader reader, StoredProject project);

    /// Returns the URLs of the objects that make the project count as non-empty.
    default List<String> obstacles(Reader reader, StoredProject project) {
        return urls(reader, project);
    }

    /// Returns a batch that creates the initial objects of a new project, or of an empty project
    /// whose features change.
    ///
    /// @param project its name; its row is inserted earlier in the same batch
    /// @param config the project's new configuration
    default Batch furnish(String project, Map<String, String> config) {
        return Batch.empty();
    }

    /// Returns the objects' usage of the resources that projects can limit, by resource name.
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
