package dev.pileus.desktop.archives;

import dev.pileus.api.Project;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.archives.BackupArchive;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Form that asks for a backup archive, and for the name, pool, project and member of the instance
/// or volume to import from it.
final class ImportWorkflow extends FormWorkflow {
    private static final Note HINT = Note.neutral("exports.import.note");

    private final boolean ofVolume;
    private final ClusterImage image;
    private final Consumer<PlanRequest> finished;
    private final StringProperty file = new SimpleStringProperty("");
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty();
    private final StringProperty pool = new SimpleStringProperty();
    private final StringProperty member = new SimpleStringProperty("");
    private final ObjectProperty<Note> fileNote = new SimpleObjectProperty<>(HINT);

    /// The name last suggested from a chosen archive. Only this suggestion is replaced by the next
    /// archive's, never a name that the user typed.
    private String suggested = "";

    /// Creates the import form for a volume or an instance.
    ///
    /// @param inPool the pool of a new volume; empty for an instance
    ImportWorkflow(
            Optional<String> inPool,
            String inProject,
            ClusterImage image,
            Tasks tasks,
            Consumer<PlanRequest> finished) {
        super(
                tasks,
                Phrase.of(inPool.isPresent() ? "exports.import.volume" : "exports.import.instance"),
                Phrase.of("exports.import.run"));
        this.ofVolume = inPool.isPresent();
        this.image = image;
        this.finished = finished;
        project.set(inProject);
        pool.set(inPool.orElse(""));
        if (ofVolume) {
            ImportPlan.members(image).stream().findFirst().ifPresent(member::set);
        }
        watch(List.of(file, name, project, pool, member));
        observe(fileNote);
        file.subscribe(this::readFile);
    }

    private void readFile() {
        var typed = file.get();
        var path = TypedPath.parse(typed);
        fileNote.set(path.isPresent() || typed.isBlank() ? HINT : Note.danger("exports.file.path"));
        path.ifPresent(found ->
                look(
                        "read an archive",
                        () -> BackupArchive.peek(found, ofVolume),
                        archive -> {
                            if (file.get().equals(typed) && name.get().equals(suggested)) {
                                suggested = archive.name();
                                name.set(suggested);
                            }
                        },
                        failure -> {
                            if (file.get().equals(typed)) {
                                fileNote.set(new Note(Tone.DANGER, ErrorTexts.of(failure)));
                            }
                        }));
    }

    @Override
    protected void fill(Form form) {
        var pools = ImportPlan.pools(image, ofVolume);
        form.section(Phrase.of("exports.file"))
                .file("import-file", file, Phrase.verbatim("~/backup.tar.gz"))
                .note(fileNote::get, fileNote)
                .section(Phrase.of("definitions.name"))
                .text("import-name", name, Phrase.verbatim(""))
                .note(this::nameNote, name, project)
                .section(Phrase.of("exports.import.pool"))
                .select("import-pool", pool, choices(pools), Phrase.of("exports.import.pool.own"));
        var projects =
                image.definitions().projects().stream()
                        .filter(one -> !ofVolume || one.hasOwn("features.storage.volumes"))
                        .map(Project::name)
                        .toList();
        if (projects.size() > 1) {
            form.section(Phrase.of("definitions.project"))
                    .select("import-project", project, projects);
        }
        var members =
                form.part()
                        .section(Phrase.of("definitions.volume.member"))
                        .select(
                                "import-member",
                                member,
                                choices(ImportPlan.members(image)),
                                Phrase.of("exports.import.member.any"));
        VBox.setMargin(members.node(), new Insets(8, 0, 0, 0));
        form.changing(
                "import-members",
                () -> Optional.<Node>of(members.node()).filter(_ -> hasMember()),
                pool);
    }

    /// Returns the pool or member names to offer. For an instance, an empty choice comes first,
    /// which leaves the decision to the server.
    private List<String> choices(List<String> names) {
        return ofVolume ? names : Stream.concat(Stream.of(""), names.stream()).toList();
    }

    /// Returns whether the form asks for a target member: not on a standalone server, nor for a
    /// volume of a shared pool.
    private boolean hasMember() {
        return !image.members().isEmpty()
                && !(ofVolume
                        && image.definitions()
                                .pool(pool.get())
                                .filter(image.capabilities().storage()::isShared)
                                .isPresent());
    }

    private Note nameNote() {
        var wanted = name.get().strip();
        if (wanted.isEmpty()) {
            return Note.NONE;
        }
        if (ofVolume) {
            return wanted.matches("[^/\\s]+")
                    ? Note.NONE
                    : Note.danger("definitions.pool.name.bad");
        }
        if (!InstanceNameRule.accepts(wanted)) {
            return Note.danger("instances.name.bad");
        }
        return image.instance(new InstanceKey(project.get(), wanted)).isPresent()
                ? Note.danger("instances.name.taken", wanted)
                : Note.NONE;
    }

    @Override
    protected boolean isComplete() {
        return TypedPath.parse(file.get()).isPresent()
                && fileNote.get().tone() != Tone.DANGER
                && !name.get().isBlank()
                && nameNote().tone() != Tone.DANGER;
    }

    @Override
    protected void finish() {
        var path = TypedPath.parse(file.get()).orElseThrow();
        var called = name.get().strip();
        var place = hasMember() ? member.get() : "";
        finished.accept(
                ofVolume
                        ? new ImportRequest.OfVolume(
                                new Entity.Volume(pool.get(), project.get(), called, place), path)
                        : new ImportRequest.OfInstance(
                                new Entity.Instance(project.get(), called),
                                path,
                                pool.get(),
                                place));
    }
}
