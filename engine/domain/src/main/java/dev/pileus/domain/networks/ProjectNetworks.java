package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.projects.ProjectContents;
import dev.pileus.domain.projects.StoredProject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reports the networks of a project and enforces `limits.networks`.
public final class ProjectNetworks implements ProjectContents {
    private static final String LIMIT = "limits.networks";

    /// Returns the names of the managed networks of all projects.
    public static Set<String> names(Reader reader) {
        return Set.copyOf(reader.select("SELECT name FROM networks").list(row -> row.text("name")));
    }

    @Override
    public List<String> urls(Reader reader, StoredProject project) {
        return reader.select("SELECT name FROM networks WHERE project_id = ?", project.id())
                .list(row -> Urls.in(project.name(), "networks", row.text("name")));
    }

    @Override
    public Map<String, Long> usage(Reader reader, StoredProject project) {
        return Map.of("networks", (long) urls(reader, project).size());
    }

    @Override
    public Batch checkLimits(Reader reader, StoredProject project, Map<String, String> config) {
        var limit = limit(config);
        var present = urls(reader, project).size();
        if (limit != limit(project.config()) && limit < present) {
            throw new ApiException(
                    400,
                    "Can't change \"%s\" in project \"%s\": \"%s\" is too low: there currently are %d"
                            .formatted(LIMIT, project.name(), LIMIT, present));
        }
        return Batch.builder()
                .one(
                        """
                        UPDATE projects SET revision = revision WHERE id = ?
                            AND (SELECT count(*) FROM networks WHERE project_id = ?) = ?\
                        """,
                        project.id(),
                        project.id(),
                        present)
                .build();
    }

    /// Rejects a new network if the project has reached its limit.
    ///
    /// @throws ApiException 400
    void checkOneMore(Reader reader, StoredProject project) {
        if (urls(reader, project).size() >= limit(project.config())) {
            throw new ApiException(
                    400,
                    "Reached maximum number of networks in project \"%s\""
                            .formatted(project.name()));
        }
    }

    private static long limit(Map<String, String> config) {
        return Sizes.parse(config.getOrDefault(LIMIT, "")).orElse(Long.MAX_VALUE);
    }
}
