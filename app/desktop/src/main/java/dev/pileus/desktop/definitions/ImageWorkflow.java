package dev.pileus.desktop.definitions;

import dev.pileus.api.Project;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.ImageImport;
import dev.pileus.model.definitions.ImageImport.Source;
import dev.pileus.model.text.Phrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// Form that asks for the source, alias and project of an image to import.
final class ImageWorkflow extends FormWorkflow {
    private final ClusterImage image;
    private final Consumer<ImageChange> finished;
    private final List<SavedConnection> others;
    private final Connector connector;
    private final ObjectProperty<Way> way = new SimpleObjectProperty<>(Way.PUBLISHED);
    private final StringProperty other = new SimpleStringProperty("");
    private final StringProperty theirs = new SimpleStringProperty("");
    private final ObservableList<String> offered = FXCollections.observableArrayList();
    private final ObjectProperty<Optional<Phrase>> silence =
            new SimpleObjectProperty<>(Optional.empty());
    private final StringProperty server = new SimpleStringProperty();
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty file = new SimpleStringProperty("");
    private final StringProperty rootfs = new SimpleStringProperty("");
    private final BooleanProperty machine = new SimpleBooleanProperty();
    private final StringProperty alias = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty(Project.DEFAULT);

    private enum Way {
        PUBLISHED,
        FILE,
        ELSEWHERE
    }

    /// Creates the form for importing an image.
    ///
    /// @param within the project of a new image
    /// @param others the saved connections to other clusters
    /// @param connector opens those connections
    /// @param finished receives the request
    ImageWorkflow(
            ClusterImage image,
            String within,
            List<SavedConnection> others,
            Connector connector,
            Tasks tasks,
            Consumer<ImageChange> finished) {
        super(tasks, Phrase.of("definitions.image.new"), Phrase.of("definitions.import.run"));
        this.image = image;
        this.others = List.copyOf(others);
        this.connector = connector;
        this.finished = finished;
        project.set(within);
        server.set(image.capabilities().publicImageServer());
        others.stream().findFirst().map(SavedConnection::name).ifPresent(other::set);
        watch(List.of(way, other, theirs, server, name, file, rootfs, machine, alias, project));
        way.subscribe(_ -> listTheirs());
        other.subscribe(_ -> listTheirs());
    }

    /// Reads which images the chosen cluster has.
    private void listTheirs() {
        offered.clear();
        silence.set(Optional.empty());
        var cluster = cluster();
        if (way.get() == Way.ELSEWHERE && cluster.isPresent()) {
            look(
                    "list the images of " + other.get(),
                    () -> ImageImport.names(cluster.get(), connector),
                    names -> {
                        if (other.get().equals(cluster.get().name())) {
                            offered.setAll(names);
                        }
                    },
                    _ ->
                            silence.set(
                                    Optional.of(
                                            Phrase.of(
                                                    "definitions.image.silent",
                                                    cluster.get().name()))));
        }
    }

    private Optional<SavedConnection> cluster() {
        return others.stream().filter(one -> one.name().equals(other.get())).findFirst();
    }

    @Override
    protected void fill(Form form) {
        var ofServer =
                form.part()
                        .section(Phrase.of("definitions.image.server"))
                        .code("image-server", server, Phrase.verbatim(""))
                        .section(Phrase.of("definitions.image.name"))
                        .code("image-name", name, Phrase.verbatim("debian/12"));
        if (image.capabilities().instances().runsVirtualMachines()) {
            ofServer.tick("image-machine", Phrase.of("definitions.image.machine"), machine);
        }
        var ofFile =
                form.part()
                        .section(Phrase.of("definitions.image.file"))
                        .file("image-file", file, Phrase.verbatim("image.tar.xz"))
                        .note(() -> note(file, "definitions.image.file.note"), file)
                        .section(Phrase.of("definitions.image.rootfs"))
                        .file("image-rootfs", rootfs, Phrase.verbatim("rootfs.squashfs"))
                        .note(() -> note(rootfs, "definitions.image.rootfs.note"), rootfs);
        form.choice(way, ways(ofServer, ofFile, elsewhere(form)))
                .section(Phrase.of("definitions.image.alias"))
                .text("image-alias", alias, Phrase.verbatim(""))
                .note(this::aliasNote, alias, project);
        if (image.definitions().projects().size() > 1) {
            form.section(Phrase.of("definitions.project"))
                    .select("image-project", project, image.definitions().projectNames());
        }
    }

    private Form elsewhere(Form form) {
        return form.part()
                .section(Phrase.of("definitions.image.cluster"))
                .select("image-cluster", other, others.stream().map(SavedConnection::name).toList())
                .section(Phrase.of("definitions.image.name"))
                .suggesting("image-theirs", theirs, offered)
                .fault(silence::get, silence);
    }

    private List<Choice<Way>> ways(Form ofServer, Form ofFile, Form elsewhere) {
        var ways = new ArrayList<Choice<Way>>();
        ways.add(
                new Choice<>(
                        Way.PUBLISHED,
                        "image-published",
                        Phrase.of("definitions.image.published"),
                        ofServer));
        ways.add(
                new Choice<>(
                        Way.FILE,
                        "image-from-file",
                        Phrase.of("definitions.image.fromFile"),
                        ofFile));
        if (!others.isEmpty()) {
            ways.add(
                    new Choice<>(
                            Way.ELSEWHERE,
                            "image-elsewhere",
                            Phrase.of("definitions.image.elsewhere"),
                            elsewhere));
        }
        return ways;
    }

    /// Returns the note below a file path field: a hint, or an error if the path names no file.
    ///
    /// @param about the message key of the hint shown while the path is blank or names a file
    private static Note note(StringProperty typed, String about) {
        return typed.get().isBlank() || file(typed).isPresent()
                ? Note.neutral(about)
                : Note.danger("definitions.image.file.none");
    }

    private static Optional<Path> file(StringProperty typed) {
        return TypedPath.parseAllowingRelative(typed.get()).filter(Files::isRegularFile);
    }

    private Note aliasNote() {
        return isTaken()
                ? Note.danger("definitions.name.taken", alias.get().strip())
                : Note.neutral("definitions.image.alias.note");
    }

    private boolean isTaken() {
        return image.definitions().images().stream()
                .filter(one -> one.project().equals(project.get()))
                .flatMap(one -> one.aliases().stream())
                .anyMatch(known -> known.name().equals(alias.get().strip()));
    }

    private Optional<Source> source() {
        return switch (way.get()) {
            case FILE ->
                    file(file)
                            .filter(_ -> rootfs.get().isBlank() || file(rootfs).isPresent())
                            .map(path -> new Source.File(path, file(rootfs)));
            case PUBLISHED ->
                    server.get().strip().startsWith("https://") && !name.get().isBlank()
                            ? Optional.of(
                                    new Source.Published(
                                            server.get().strip(),
                                            name.get().strip(),
                                            machine.get()))
                            : Optional.empty();
            case ELSEWHERE ->
                    cluster()
                            .filter(_ -> !theirs.get().isBlank())
                            .map(one -> new Source.Elsewhere(one, theirs.get().strip(), connector));
        };
    }

    @Override
    protected boolean isComplete() {
        return source().isPresent() && !isTaken();
    }

    @Override
    protected void finish() {
        source().map(this::request).ifPresent(finished);
    }

    private ImageChange request(Source from) {
        var called = alias.get().strip();
        return switch (from) {
            case Source.File(var path, var split) ->
                    new ImageChange.Upload(project.get(), path, split, called);
            case Source.Published(var url, var wanted, var isMachine) ->
                    new ImageChange.Download(project.get(), url, wanted, isMachine, called);
            case Source.Elsewhere(var cluster, var wanted, var _) ->
                    new ImageChange.Copy(project.get(), cluster.name(), wanted, called);
        };
    }
}
