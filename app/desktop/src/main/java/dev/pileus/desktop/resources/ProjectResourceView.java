package dev.pileus.desktop.resources;

import dev.pileus.api.Project;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Shows projects.
final class ProjectResourceView extends ResourceView<Project> {
    ProjectResourceView() {
        super(ResourceKinds.PROJECT, View.Place.PROJECTS, MaterialDesignF.FOLDER_OUTLINE);
    }

    @Override
    public Table<Project, ?> table() {
        return Table.of(
                "description:test",
                "project.create",
                List.of(
                        Column.of("name", Project::name),
                        Column.number("users", project -> project.usedBy().size()),
                        Column.of("description", Project::description)));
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
