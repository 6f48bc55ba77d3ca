package dev.pileus.domain.projects;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.Revision;
import dev.pileus.domain.tables.ConfigTable;
import dev.pileus.domain.tables.RowSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and writes projects and their configuration in the database.
final class ProjectsRepository {
    private static final ConfigTable CONFIG = new ConfigTable("projects_config", "project_id");

    private ProjectsRepository() {}

    /// Returns all projects, sorted by name.
    static List<StoredProject> all(Reader reader) {
        // Reads the project rows before their configuration, so that a concurrent change leaves the
        // revision outdated and a write based on it conflicts.
        var projects =
                reader.select("SELECT id, name, description, revision FROM projects ORDER BY name");
        var configs = CONFIG.all(reader);
        return projects.list(row -> project(row, configs.getOrDefault(row.number("id"), Map.of())));
    }

    static Optional<StoredProject> find(Reader reader, String name) {
        return reader.select(
                        "SELECT id, name, description, revision FROM projects WHERE name = ?", name)
                .first()
                .map(row -> project(row, config(reader, row.number("id"))));
    }

    static boolean isGroup(Reader reader, String group) {
        return !reader.select("SELECT id FROM cluster_groups WHERE name = ?", group).isEmpty();
    }

    static Batch insert(String name, String description, Map<String, String> config) {
        var row = RowSelector.of("SELECT id FROM projects WHERE name = ?", name);
        return Batch.builder()
                .run("INSERT INTO projects (name, description) VALUES (?, ?)", name, description)
                .add(CONFIG.insert(row, config))
                .build();
    }

    static Batch update(StoredProject project, String description, Map<String, String> config) {
        return revision(project)
                .update("description = ?", description)
                .and(CONFIG.replace(project.id(), config));
    }

    static Batch replace(StoredProject project, String key, String value) {
        return Batch.builder()
                .add(revision(project).next())
                .one(
                        "UPDATE projects_config SET value = ? WHERE project_id = ? AND key = ?",
                        value,
                        project.id(),
                        key)
                .build();
    }

    static Batch rename(StoredProject project, String name) {
        return stillEmpty(project).and(revision(project).update("name = ?", name));
    }

    /// Returns a batch that conflicts if an instance, image, network, volume or non-default profile
    /// has been added to the project meanwhile. All but the volumes would otherwise be deleted with
    /// the project.
    static Batch stillEmpty(StoredProject project) {
        return Batch.one(
                """
                UPDATE projects SET name = name WHERE id = ?
                    AND NOT EXISTS (SELECT 1 FROM instances WHERE project_id = projects.id)
                    AND NOT EXISTS (SELECT 1 FROM images WHERE project_id = projects.id)
                    AND NOT EXISTS (SELECT 1 FROM networks WHERE project_id = projects.id)
                    AND NOT EXISTS (SELECT 1 FROM storage_volumes WHERE project_id = projects.id)
                    AND NOT EXISTS (SELECT 1 FROM profiles
                        WHERE project_id = projects.id AND name <> 'default')\
                """,
                project.id());
    }

    static Batch delete(StoredProject project) {
        return stillEmpty(project).and(revision(project).delete());
    }

    private static Map<String, String> config(Reader reader, long id) {
        return CONFIG.of(reader, "(?)", id).getOrDefault(id, Map.of());
    }

    private static StoredProject project(Row row, Map<String, String> config) {
        return new StoredProject(
                row.number("id"),
                row.text("name"),
                row.text("description"),
                config,
                row.number("revision"));
    }

    private static Revision revision(StoredProject project) {
        return new Revision("projects", project.id(), project.revision());
    }
}
