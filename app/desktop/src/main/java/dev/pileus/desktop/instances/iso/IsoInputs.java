package dev.pileus.desktop.instances.iso;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.instances.iso.IsoVolumes;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The choice of an uploaded ISO, in place of an image, for a new virtual machine.
public final class IsoInputs {
    private final Optional<Lister> lister;
    private final ObservableValue<String> project;
    private final ObservableValue<Boolean> machine;
    private final StringProperty target;
    private final StringProperty choice = new SimpleStringProperty("");
    private final ObjectProperty<Listing> listing = new SimpleObjectProperty<>(Listing.NONE);
    private final ObservableValue<Boolean> hasChoice = choice.isNotEmpty();
    private Optional<Tasks.TaskHandle> reading = Optional.empty();

    private record Listing(List<Entity.Volume> volumes, Note note) {
        static final Listing NONE = new Listing(List.of(), Note.NONE);
    }

    /// Lists the ISO volumes of a project in the background.
    @FunctionalInterface
    public interface Lister {
        Tasks.TaskHandle list(
                String project, Consumer<List<Entity.Volume>> found, Consumer<Throwable> failed);

        /// Returns the lister of a cluster; empty if the cluster cannot store ISO files.
        static Optional<Lister> of(ClusterContext context) {
            var image = context.image();
            Lister lister =
                    (project, found, failed) ->
                            context.tasks()
                                    .start(
                                            "list ISO files",
                                            context.lifetime(),
                                            () -> IsoVolumes.list(context.server(), project, image),
                                            found,
                                            failed);
            return image.capabilities().storage().storesIsoFiles()
                    ? Optional.of(lister)
                    : Optional.empty();
        }
    }

    /// Creates the inputs, which list a project's ISO volumes whenever `machine` is true.
    ///
    /// @param target is set to the member that holds a chosen volume
    public IsoInputs(
            Optional<Lister> lister,
            ObservableValue<String> project,
            ObservableValue<Boolean> machine,
            StringProperty target) {
        this.lister = lister;
        this.project = project;
        this.machine = machine;
        this.target = target;
        project.subscribe((_, _) -> read());
        machine.subscribe(_ -> read());
        choice.subscribe(_ -> member().ifPresent(target::set));
    }

    private boolean applies() {
        return machine.getValue() && lister.isPresent();
    }

    private void read() {
        reading.ifPresent(Tasks.TaskHandle::cancel);
        choice.set("");
        listing.set(Listing.NONE);
        reading =
                lister.filter(_ -> applies())
                        .map(one -> one.list(project.getValue(), this::show, this::fail));
    }

    private void show(List<Entity.Volume> found) {
        listing.set(
                new Listing(
                        found, found.isEmpty() ? Note.neutral("machines.source.none") : Note.NONE));
    }

    private void fail(Throwable failure) {
        listing.set(
                new Listing(
                        List.of(), Note.caution("machines.source.unread", ErrorTexts.of(failure))));
    }

    public Stream<ObservableValue<?>> inputs() {
        return Stream.of(choice);
    }

    /// Adds the choice, and below it the fields of an image for as long as no ISO is chosen.
    public void addTo(Form form, Consumer<Form> imageFields) {
        var image = form.part();
        imageFields.accept(image);
        var choices =
                form.part()
                        .changing(
                                "instance-isos",
                                () -> applies() ? Optional.of(select(form)) : Optional.empty(),
                                machine,
                                listing);
        form.block(
                choices.changing(
                                "instance-source",
                                () ->
                                        hasChoice.getValue()
                                                ? Optional.empty()
                                                : Optional.of(image.node()),
                                hasChoice)
                        .node());
    }

    private Node select(Form form) {
        var titles =
                Stream.concat(
                        Stream.of(""), listing.get().volumes().stream().map(IsoInputs::title));
        return form.part()
                .section(Phrase.of("machines.source"))
                .select("instance-iso", choice, titles.toList(), Phrase.of("machines.source.image"))
                .note(this::note, choice, target)
                .node();
    }

    private static String title(Entity.Volume volume) {
        return volume.name() + " (" + VolumeChange.place(volume.pool(), volume.location()) + ")";
    }

    private Note note() {
        if (chosen().isEmpty()) {
            return listing.get().note();
        }
        return member().map(name ->
                        new Note(
                                isComplete() ? Tone.NEUTRAL : Tone.DANGER,
                                Phrase.of("machines.source.local", name)))
                .orElse(Note.neutral("machines.source.shared"));
    }

    public Optional<Entity.Volume> chosen() {
        return listing.get().volumes().stream()
                .filter(volume -> title(volume).equals(choice.get()))
                .findFirst();
    }

    private Optional<String> member() {
        return chosen().map(Entity.Volume::location).filter(name -> !name.isEmpty());
    }

    /// Returns whether the target can reach the chosen volume.
    public boolean isComplete() {
        return member().stream().allMatch(target.get()::equals);
    }

    /// Returns the given devices, and the drive for a chosen volume.
    public Map<String, Map<String, String>> withDrive(Map<String, Map<String, String>> devices) {
        var all = new TreeMap<>(devices);
        chosen().ifPresent(volume -> all.put("install-iso", IsoVolumes.bootDevice(volume)));
        return all;
    }
}
