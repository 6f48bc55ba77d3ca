package dev.pileus.domain.projects;

import dev.pileus.api.ApiException;
import dev.pileus.api.Project;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Optional;

/// Looks up projects for other features, within their own queries and transactions.
public final class Projects {
    private Projects() {}

    /// Returns all projects, sorted by name.
    public static List<StoredProject> all(Reader reader) {
        return ProjectsRepository.all(reader);
    }

    public static Optional<StoredProject> find(Reader reader, String name) {
        return ProjectsRepository.find(reader, name);
    }

    /// Returns the project with this name.
    ///
    /// @throws ApiException 404 if there is none
    public static StoredProject known(Reader reader, String name) {
        return find(reader, name).orElseThrow(Projects::unknown);
    }

    static ApiException unknown() {
        return new ApiException(404, "Project not found");
    }

    /// Returns the project that owns the images, profiles or other resources of a feature as seen
    /// from the named project: that project if it has the feature, otherwise the default project.
    ///
    /// @throws ApiException 404 if there is no such project
    public static StoredProject owner(Reader reader, String name, Feature feature) {
        var project = known(reader, name);
        return project.has(feature) ? project : known(reader, Project.DEFAULT);
    }
}
