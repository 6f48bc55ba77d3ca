package dev.pileus.desktop.resource;

import dev.pileus.api.Project;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.resource.internal.ResourceKinds;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Shows projects.
final class ProjectResourceView implements ResourceView<Project> {
    @Override
    public ResourceKind<?, Project, ?> kind() {
        return ResourceKinds.PROJECT;
    }

    @Override
    public View.Place place() {
        return View.Place.PROJECTS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignF.FOLDER_OUTLINE;
    }

    @Override
    public Optional<Table<Project>> table() {
        List<Column<Project>> columns =
                List.of(
                        Column.of("name", Project::name),
                        Column.number("users", project -> project.usedBy().size()),
                        Column.of("description", Project::description));
        return Optional.of(new Table<>("description:test", "project.create", columns));
    }

    @Override
    public PlainPage page(Project project, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(project.name()),
                Tone.NEUTRAL,
                Phrase.verbatim(""),
                List.of(
                        UsedByLines.fact(project.usedBy()),
                        Fact.of("inspector.description", project.description())));
    }

    @Override
    public String detail(Project project) {
        return project.description();
    }
}
