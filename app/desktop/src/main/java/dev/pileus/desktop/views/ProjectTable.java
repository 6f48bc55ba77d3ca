package dev.pileus.desktop.views;

import dev.pileus.api.Project;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Defines the table of the cluster's projects.
final class ProjectTable implements TableDefinition<Project> {
    @Override
    public View.Place place() {
        return View.Place.PROJECTS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignF.FOLDER_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.PROJECTS;
    }

    @Override
    public List<Column<Project>> columns() {
        return List.of(
                Column.of("name", Project::name),
                Column.number("users", project -> project.usedBy().size()),
                Column.of("description", Project::description));
    }

    @Override
    public String filter() {
        return "description:test";
    }

    @Override
    public List<Project> rows(ClusterImage image) {
        return image.definitions().projects();
    }

    @Override
    public Entity entity(Project row) {
        return new Entity.Project(row.name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("project.create");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.definitions().projects().size());
    }
}
