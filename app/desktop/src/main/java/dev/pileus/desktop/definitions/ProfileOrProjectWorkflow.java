package dev.pileus.desktop.definitions;

import dev.pileus.api.Project;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Form for a new profile or project: its name, its description and a project's features.
final class ProfileOrProjectWorkflow extends FormWorkflow {
    private final boolean ofProject;
    private final ClusterDefinitions present;
    private final Consumer<DefinitionChange> finished;
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty description = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty(Project.DEFAULT);
    private final Map<String, BooleanProperty> features = new LinkedHashMap<>();

    /// Creates the form for a new profile or project.
    ///
    /// @param ofProject whether it is a project, else a profile
    /// @param within the project of a new profile
    /// @param finished receives the request
    ProfileOrProjectWorkflow(
            boolean ofProject,
            ClusterImage image,
            String within,
            Tasks tasks,
            Consumer<DefinitionChange> finished) {
        super(
                tasks,
                Phrase.of(ofProject ? "definitions.projects.new" : "definitions.profile.new"),
                Phrase.of(ofProject ? "definitions.projects.run" : "definitions.profile.run"));
        this.ofProject = ofProject;
        this.present = image.definitions();
        this.finished = finished;
        project.set(within);
        // Preselects the project features that Incus and LXD enable by default.
        for (var feature : List.of("images", "profiles", "storage.volumes", "storage.buckets")) {
            features.put(feature, new SimpleBooleanProperty(true));
        }
        if (!image.capabilities().storage().hasBuckets()) {
            features.remove("storage.buckets");
        }
        features.put("networks", new SimpleBooleanProperty(false));
        watch(List.of(name, description, project));
        watch(List.copyOf(features.values()));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("definitions.name"))
                .text("creation-name", name, Phrase.verbatim(""))
                .note(this::nameNote, name, project)
                .section(Phrase.of("definitions.description"))
                .text("creation-description", description, Phrase.verbatim(""));
        if (ofProject) {
            form.section(Phrase.of("definitions.projects.features"))
                    .ticks("creation-feature", features)
                    .note(Phrase.of("definitions.projects.features.note"));
        } else if (present.projects().size() > 1) {
            form.section(Phrase.of("definitions.project"))
                    .select("creation-project", project, present.projectNames());
        }
    }

    private Entity wanted() {
        var called = name.get().strip();
        return ofProject ? new Entity.Project(called) : new Entity.Profile(project.get(), called);
    }

    private boolean isTaken() {
        return ofProject
                ? present.project(name.get().strip()).isPresent()
                : present.profile(project.get(), name.get().strip()).isPresent();
    }

    private Note nameNote() {
        if (isTaken()) {
            return Note.danger("definitions.name.taken", name.get().strip());
        }
        return name.get().strip().matches("[^/\\s]*")
                ? Note.NONE
                : Note.danger("definitions.pool.name.bad");
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && nameNote().tone() != Tone.DANGER;
    }

    @Override
    protected void finish() {
        var called = name.get().strip();
        var text = description.get().strip();
        var config = new LinkedHashMap<String, String>();
        features.forEach(
                (feature, own) -> config.put("features." + feature, own.get() ? "true" : "false"));
        finished.accept(
                ofProject
                        ? new DefinitionChange.CreateProject(called, text, config)
                        : new DefinitionChange.CreateProfile(wanted().project(), called, text));
    }
}
