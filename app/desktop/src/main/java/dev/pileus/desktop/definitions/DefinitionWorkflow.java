package dev.pileus.desktop.definitions;

import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionKeys;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionRequest.Presence;
import dev.pileus.model.definitions.DefinitionRequest.Share;
import dev.pileus.model.definitions.DefinitionSurvey;
import dev.pileus.model.definitions.MemberDevices;
import dev.pileus.model.definitions.PoolErasures;
import dev.pileus.model.instances.forms.CreationForm;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Wizard for a storage pool or network: asks for the common settings, then the member-specific
/// ones.
final class DefinitionWorkflow extends WizardWorkflow<DefinitionWorkflow.Page> {
    private final Kind kind;
    private final ClusterImage image;
    private final ServerApi server;
    private final RequestReader reader;
    private final Consumer<Answer> finished;
    private final Optional<DefinitionRequest> begun;
    private final Map<String, Share> shares;
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty type = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty("default");
    private final StringProperty description = new SimpleStringProperty("");
    private final CommonSettings settings;
    private final IntegerProperty edits = new SimpleIntegerProperty();
    private final DefinitionKeys keys;
    private Optional<MemberGrid> grid = Optional.empty();
    private Optional<Consumer<DefinitionRequest>> restart = Optional.empty();
    private boolean restarting;

    /// The member-specific input of an earlier attempt, by member name.
    private Map<String, Map<String, String>> earlier = Map.of();

    /// The member-specific configuration already stored for the grid's members, by member name.
    private Map<String, Map<String, String>> defined = Map.of();

    /// What the user has entered, and its proposal with the facts that the plan needs.
    record Answer(DefinitionRequest wanted, Proposal proposal) {}

    enum Page {
        COMMON,
        MEMBERS
    }

    /// Creates the wizard for a new or unfinished storage pool or network.
    ///
    /// @param begun the unfinished pool or network to complete; empty for a new one
    /// @param within the project of a new network
    /// @param finished receives the request
    DefinitionWorkflow(
            Kind kind,
            Optional<DefinitionRequest> begun,
            DefinitionSurvey survey,
            String within,
            RequestReader reader,
            Tasks tasks,
            Consumer<Answer> finished) {
        super(tasks, survey.devices().isPresent() ? Page.MEMBERS : Page.COMMON);
        this.kind = kind;
        this.begun = begun;
        this.shares = survey.shares();
        this.keys = survey.keys();
        this.reader = reader;
        this.image = reader.image();
        this.server = reader.sources().connection().api();
        this.finished = finished;
        project.set(within);
        type.set(keys.types().stream().findFirst().orElse(""));
        settings = new CommonSettings(keys, type);
        begun.ifPresent(this::restore);
        watch(List.of(name, type, project, description));
        watch(settings.inputs());
        observe(edits);
        survey.devices().ifPresent(this::makeGrid);
    }

    /// Fills in the input of an earlier attempt.
    void restore(DefinitionRequest known) {
        name.set(known.name());
        type.set(known.type());
        project.set(known.project());
        description.set(known.description());
        settings.restore(known.config());
        earlier = known.members();
    }

    /// Offers to delete the unfinished pool or network.
    ///
    /// @param chosen receives the input for a new attempt
    void offerRestart(Consumer<DefinitionRequest> chosen) {
        restart = Optional.of(chosen);
    }

    @Override
    protected Optional<Remedy> extra(Page page) {
        return restart.map(chosen ->
                new Remedy(
                        Phrase.of("definitions.restart"),
                        () -> {
                            restarting = true;
                            chosen.accept(draft());
                        }));
    }

    @Override
    protected boolean isAtReview() {
        return !restarting;
    }

    private DefinitionRequest draft() {
        var members = new TreeMap<>(earlier);
        grid.map(MemberGrid::values).ifPresent(members::putAll);
        return new CreationForm(keys, type.get()).restart(definition(name.get(), members), shares);
    }

    private boolean isErrored() {
        return begun.filter(known -> known.in(image).isErrored()).isPresent();
    }

    @Override
    public Phrase title() {
        return Phrase.of("definitions." + kind.word + (begun.isPresent() ? ".finish" : ".new"));
    }

    /// Returns the titles of the four wizard steps; the last two, review and creation, take place
    /// in the plan dialog.
    @Override
    protected List<Phrase> steps() {
        return List.of(
                step(Page.COMMON),
                step(Page.MEMBERS),
                Phrase.of("definitions.review"),
                Phrase.of("definitions.create"));
    }

    @Override
    protected Phrase step(Page page) {
        return Phrase.of(
                page == Page.COMMON ? "definitions." + kind.word + ".type" : "definitions.members");
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        return page == Page.COMMON ? common(messages, shown) : members(messages, shown);
    }

    private Node common(Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        if (begun.isPresent()) {
            form.heading(Phrase.verbatim(name.get()), Phrase.of("definitions.begun", type.get()));
        }
        if (isErrored()) {
            return form.note(Phrase.of("definitions.settings.kept")).node();
        }
        if (begun.filter(known -> known.config().isEmpty()).isPresent()) {
            form.verdict(Tone.CAUTION, Phrase.of("definitions.settings.lost"), Phrase.verbatim(""));
        }
        form.block(begun.isPresent() ? descriptionField(form) : identity(form));
        settings.addTo(form, shown);
        return form.node();
    }

    private Node descriptionField(Form form) {
        return form.part()
                .section(Phrase.of("definitions.description"))
                .text("definition-description", description, Phrase.verbatim(""))
                .node();
    }

    /// Draws the name, the type, a network's project and the description in one row.
    private Node identity(Form form) {
        var named =
                form.part()
                        .section(Phrase.of("definitions.name"))
                        .text("definition-name", name, Phrase.verbatim(""));
        var typed =
                form.part()
                        .section(Phrase.of("definitions." + kind.word + ".type"))
                        .select("definition-type", type, keys.types());
        var row = new HBox(10, named.node(), typed.node());

        var projects = image.definitions().projects().stream().map(Project::name).toList();
        if (kind == Kind.NETWORK && projects.size() > 1) {
            row.getChildren()
                    .add(
                            form.part()
                                    .section(Phrase.of("definitions.project"))
                                    .select("definition-project", project, projects)
                                    .node());
        }
        var described = descriptionField(form);
        HBox.setHgrow(described, Priority.ALWAYS);
        row.getChildren().add(described);
        return new VBox(6, row, form.part().note(this::nameNote, name, project).node());
    }

    private Note nameNote() {
        var wanted = name.get().strip();
        if (isTaken(wanted)) {
            return Note.danger("definitions.name.taken", wanted);
        }
        return isName(wanted) || wanted.isEmpty()
                ? Note.neutral("definitions." + kind.word + ".name.note")
                : Note.danger("definitions." + kind.word + ".name.bad");
    }

    private boolean isTaken(String wanted) {
        return begun.isEmpty() && !definition(wanted, Map.of()).in(image).equals(Presence.NONE);
    }

    /// Returns whether a pool or network name is valid. A network's name must also be a valid host
    /// interface name.
    private boolean isName(String wanted) {
        return wanted.matches(kind == Kind.POOL ? "[^/\\s]+" : "[A-Za-z0-9][A-Za-z0-9_.-]{1,14}");
    }

    private Map<String, String> common() {
        return settings.values();
    }

    private Node members(Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        form.heading(
                Phrase.of("definitions." + kind.word + ".where", name.get().strip(), type.get()),
                Phrase.of(begun.isPresent() ? "definitions.where.rest" : "definitions.where.note"));
        if (isErrored()) {
            form.note(Phrase.of("definitions.settings.kept"));
        }
        grid.ifPresent(present -> {
            form.add(present.draw(messages, shown));
            present.silent(members ->
                    form.verdict(
                            Tone.DANGER,
                            Phrase.of("definitions.silent", String.join(", ", members)),
                            Phrase.of("definitions.silent.detail")));
        });

        return form.node();
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return Optional.of(Phrase.of(page == Page.COMMON ? "wizard.next" : "definitions.review"));
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case COMMON ->
                    isName(name.get().strip())
                            && !isTaken(name.get().strip())
                            && !type.get().isEmpty()
                            && (isErrored() || settings.isValid());
            case MEMBERS -> grid.filter(MemberGrid::isRight).isPresent();
        };
    }

    @Override
    protected void advance(Page page) {
        if (page == Page.MEMBERS) {
            finish(grid.map(MemberGrid::values).orElse(Map.of()));
        } else if (keys.perMember(type.get()).isEmpty() || unready().isEmpty()) {
            finish(Map.of());
        } else {
            var wanted = definition(name.get().strip(), Map.of());
            await(
                    Phrase.of("definitions.looking"),
                    () -> DefinitionSurvey.devices(wanted, server, image),
                    devices -> {
                        makeGrid(devices);
                        show(Page.MEMBERS);
                    });
        }
    }

    private List<MemberImage> unready() {
        return DefinitionSurvey.unready(definition(name.get().strip(), Map.of()), shares, image);
    }

    /// Creates the grid of member-specific settings, keeping earlier input for the keys that the
    /// chosen driver or network type also has.
    private void makeGrid(Map<String, MemberDevices> devices) {
        var wanted = new MemberGrid(type.get(), keys.perMember(type.get()), unready(), devices);
        wanted.restore(grid.map(MemberGrid::values).orElse(earlier));
        if (grid.isEmpty()) {
            shares.forEach((member, share) -> wanted.restore(Map.of(member, share.config())));
            defined = wanted.values();
            defined.keySet().retainAll(shares.keySet());
        }
        wanted.edits().subscribe(() -> edits.set(edits.get() + 1));
        grid = Optional.of(wanted);
    }

    private DefinitionRequest definition(String called, Map<String, Map<String, String>> members) {
        var entered = grid.map(MemberGrid::values).orElse(Map.of());
        return new DefinitionRequest(
                kind,
                kind == Kind.POOL ? "" : project.get(),
                called,
                type.get(),
                description.get().strip(),
                new CreationForm(keys, type.get()).completed(common(), entered.values()),
                members,
                begun.isPresent(),
                wiped(),
                unread());
    }

    private List<String> unread() {
        return begun.map(known -> DefinitionSurvey.unread(known.in(image), shares, image))
                .orElse(List.of());
    }

    /// Returns the disks that `source.wipe` erases, as `MEMBER:SOURCE`. A standalone server's disk
    /// is in the common settings and has no prefix.
    private List<String> wiped() {
        var settings = new TreeMap<>(grid.map(MemberGrid::values).orElse(Map.of()));
        settings.put("", common());
        return PoolErasures.of(settings);
    }

    /// Submits the request. Unchanged members are omitted, and removed keys are sent with empty
    /// values.
    private void finish(Map<String, Map<String, String>> members) {
        var changed = new LinkedHashMap<>(members);
        changed.entrySet().removeAll(defined.entrySet());
        changed.forEach((member, settings) ->
                defined.getOrDefault(member, Map.of())
                        .keySet()
                        .forEach(key -> settings.putIfAbsent(key, "")));
        restarting = false;
        var wanted = definition(name.get().strip(), changed);
        await(
                Phrase.of("definitions.looking"),
                () -> new Answer(wanted, reader.apply(new DefinitionChange.Define(wanted))),
                finished);
    }
}
