package dev.pileus.desktop.instances;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Project;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.desktop.definitions.images.ImageInputs;
import dev.pileus.desktop.instances.iso.IsoInputs;
import dev.pileus.desktop.resources.edits.ConfigEditor.ConfigLines;
import dev.pileus.desktop.wizards.BackgroundNote;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.definitions.images.RemoteCatalog;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.settings.placement.CreationTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The form for creating an instance from an image, from an ISO or as a copy of another.
final class InstanceWorkflow extends FormWorkflow {

    private static final String GROUP = "@";
    private static final String ANYWHERE = "";

    private final ClusterImage cluster;
    private final Optional<InstanceKey> original;
    private final StockCommands commands;
    private final Tasks tasks;
    private final Consumer<InstanceRequest.Create> finished;
    private final StringProperty name = new SimpleStringProperty("");
    private final ImageInputs source;
    private final IsoInputs iso;
    private final StringProperty project = new SimpleStringProperty(Project.DEFAULT);
    private final StringProperty target = new SimpleStringProperty(ANYWHERE);
    private final StringProperty settings = new SimpleStringProperty("");
    private final DeviceInputs devices;
    private final BooleanProperty machine = new SimpleBooleanProperty();
    private final BooleanProperty starts = new SimpleBooleanProperty(true);

    /// What an instance can be created from.
    record Sources(ImageCatalogs catalogs, Optional<IsoInputs.Lister> isos) {}

    /// Creates the form for a new or copied instance.
    ///
    /// @param original the instance to copy; empty to create one from an image
    /// @param within the project that is shown; may be empty
    /// @param finished receives the request when the form is submitted
    InstanceWorkflow(
            ClusterImage cluster,
            Optional<InstanceKey> original,
            Optional<Image> image,
            String within,
            StockCommands commands,
            Sources sources,
            Tasks tasks,
            Consumer<InstanceRequest.Create> finished) {
        super(
                tasks,
                original.map(one -> Phrase.of("instances.copy.title", one.title()))
                        .orElse(Phrase.of("instances.new")),
                Phrase.of("instances.create.run"));
        this.cluster = cluster;
        this.original = original;
        this.commands = commands;
        this.tasks = tasks;
        this.finished = finished;
        var architectures = target.map(chosen -> RemoteCatalog.architectures(cluster, chosen));
        source =
                new ImageInputs(
                        sources.catalogs(),
                        cluster,
                        new ImageInputs.Needs(project, machine, architectures, true));
        if (!within.isEmpty()) {
            project.set(within);
        }
        original.ifPresent(one -> {
            project.set(one.project());
            starts.set(false);
        });
        image.ifPresent(one -> {
            if (!new LocalImages(cluster.definitions(), project.get())
                    .home()
                    .equals(one.project())) {
                project.set(one.project());
            }
            source.choose(one);
            machine.set(!one.type().equals(Image.CONTAINER));
        });
        devices = new DeviceInputs(cluster.definitions(), project);
        iso = new IsoInputs(sources.isos(), project, machine, target);
        watch(List.of(causes()));
    }

    private List<String> targets() {
        var targets = new ArrayList<String>();
        targets.add(ANYWHERE);
        cluster.memberNames().forEach(targets::add);
        cluster.groups().stream().map(group -> GROUP + group.name()).forEach(targets::add);
        return targets;
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("instances.name"))
                .text("instance-name", name, Phrase.verbatim("web-01"))
                .note(this::nameNote, name, project);
        if (original.isEmpty()) {
            if (cluster.capabilities().instances().runsVirtualMachines()) {
                form.section(Phrase.of("instances.kind"))
                        .tick("instance-machine", Phrase.of("instances.machine"), machine);
            }
            iso.addTo(form, source::addTo);
            if (cluster.definitions().projects().size() > 1) {
                form.section(Phrase.of("instances.project"))
                        .select("instance-project", project, cluster.definitions().projectNames());
            }
            devices.addTo(form);
        }
        if (!cluster.members().isEmpty()) {
            form.section(Phrase.of("instances.target"))
                    .select("instance-target", target, targets(), Phrase.of("instances.anywhere"));
            if (ScriptletSetup.saved(cluster).isSet()) {
                BackgroundNote.addTo(form, tasks, this::place, causes());
            } else {
                form.note(() -> place().get(), causes());
            }
        }
        if (original.isEmpty()) {
            form.section(Phrase.of("instances.settings"))
                    .lines("instance-settings", settings, 2)
                    .note(this::settingsNote, settings);
        }
        form.section(Phrase.of("instances.afterwards"))
                .tick("instance-start", Phrase.of("instances.starts"), starts);
        original.flatMap(cluster::instance)
                .ifPresent(copied -> form.note(() -> twinNote(copied), name, starts));
    }

    /// Says how the copy will differ from its original.
    private Note twinNote(Instance copied) {
        var title = name.get().strip();
        var sentences = new ArrayList<Phrase>();
        TwinDevices.losses(title, copied.expandedDevices())
                .ifPresent(losses -> sentences.add(losses.headline()));
        if (AutostartHold.isHeld(preview().wanted().config())) {
            sentences.add(Phrase.of("copies.twin.autostart", title));
        }
        return sentences.isEmpty() || title.isEmpty()
                ? Note.NONE
                : new Note(Tone.NEUTRAL, new Phrase.Joined(" ", sentences));
    }

    @Override
    protected boolean fillBeside(Form form) {
        form.section(Phrase.of("instances.same"))
                .changing(
                        "instance-command",
                        () -> Optional.of(CopyBox.of(form.messages(), preview().command())),
                        causes())
                .section(Phrase.of("instances.yaml"))
                .changing(
                        "instance-yaml",
                        () -> Optional.of(CopyBox.of(form.messages(), preview().yaml())),
                        causes());
        return true;
    }

    private ObservableValue<?>[] causes() {
        return Stream.of(
                        Stream.of(name, target, settings, machine, starts),
                        source.inputs(),
                        iso.inputs(),
                        devices.inputs())
                .flatMap(inputs -> inputs)
                .toArray(ObservableValue<?>[]::new);
    }

    private Note nameNote() {
        return InstanceNameRule.problem(cluster, project.get(), name.get().strip())
                .map(text -> new Note(Tone.DANGER, text))
                .orElse(Note.NONE);
    }

    /// Returns the task that computes the note on placement: the predicted member if the server
    /// chooses, or a warning if the chosen member is not online.
    private Supplier<Note> place() {
        var wanted = target.get();
        var named = cluster.member(wanted);
        if (named.filter(member -> member.condition() != MemberStatus.ONLINE).isPresent()) {
            return () -> Note.caution("instances.place.away", wanted);
        }
        var needed =
                source.architecture().filter(_ -> iso.chosen().isEmpty()).orElse(architecture());
        var home = project.get();
        var instance = instance();
        return () -> {
            var prediction =
                    new SinglePlacement(cluster, ScriptletSetup.saved(cluster))
                            .ofNew(
                                    home,
                                    instance,
                                    new ApartLaunch(cluster, home, instance).target(wanted),
                                    needed);
            var remark = CreationTexts.of(prediction);
            return named.isPresent() && remark.tone() == Tone.NEUTRAL
                    ? Note.NONE
                    : new Note(remark.tone(), remark.sentences());
        };
    }

    private Note settingsNote() {
        return ConfigLines.firstWrong(settings.get())
                .map(line -> Note.danger("instances.settings.bad", line))
                .orElse(Note.neutral("instances.settings.note"));
    }

    private Map<String, String> config() {
        return ConfigLines.read(settings.get());
    }

    private InstanceSource from() {
        if (original.isPresent()) {
            return InstanceSource.copy(original.get().name(), original.get().project());
        }
        return iso.chosen().isPresent() ? InstanceSource.NONE : source.source();
    }

    private NewInstance instance() {
        return new NewInstance(
                name.get().strip(),
                type(),
                architecture(),
                from(),
                config(),
                iso.withDrive(devices.devices()),
                original.isPresent() ? null : devices.profiles().orElse(null),
                false,
                false,
                "",
                false);
    }

    private String type() {
        return original.flatMap(cluster::instance)
                .map(Instance::type)
                .orElse(machine.get() ? Instance.VIRTUAL_MACHINE : Instance.CONTAINER);
    }

    /// Returns the architecture of the copied instance, or an empty string. Incus 6.0 needs it to
    /// copy to another member.
    private String architecture() {
        return original.flatMap(cluster::instance).map(Instance::architecture).orElse("");
    }

    private InstanceRequest.Create wanted() {
        return new InstanceRequest.Create(project.get(), instance(), target.get(), starts.get());
    }

    private InstanceCreation preview() {
        return wanted().creation(PlanFacts.of(cluster, commands.remote()));
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank()
                && nameNote().tone() != Tone.DANGER
                && settingsNote().tone() != Tone.DANGER
                && (original.isPresent()
                        || (iso.chosen().isPresent() ? iso.isComplete() : source.isComplete()));
    }

    @Override
    protected void finish() {
        finished.accept(wanted());
    }
}
