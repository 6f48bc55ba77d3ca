package dev.pileus.desktop.instances.copies;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.OtherCluster;
import dev.pileus.model.transfer.TransferOptions;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.model.transfer.VolumeTransferRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// The wizard that asks for the other cluster, and then for the place of the instance or volume in
/// it.
final class TransferWorkflow extends WizardWorkflow<TransferWorkflow.Page> {
    private static final Phrase CLUSTER = Phrase.of("transfer.form.cluster");
    private static final Phrase PLACE = Phrase.of("transfer.form.place");

    private final ClusterContext context;
    private final Subject original;
    private final List<SavedConnection> clusters;

    private final Consumer<Proposal> finished;
    private final StringProperty cluster = new SimpleStringProperty("");
    private final ObjectProperty<Kind> kind = new SimpleObjectProperty<>(Kind.COPY);
    private final ObjectProperty<Mode> mode = new SimpleObjectProperty<>(Mode.AUTO);
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty project = new SimpleStringProperty("");
    private final StringProperty pool = new SimpleStringProperty("");
    private final StringProperty member = new SimpleStringProperty("");
    private final StringProperty folder =
            new SimpleStringProperty(TransferOptions.defaultFolder().toString());

    /// A page; the second has the target's state.
    record Page(Optional<ClusterImage> target) {}

    TransferWorkflow(
            ClusterContext context,
            Subject original,
            List<SavedConnection> clusters,
            Consumer<Proposal> finished) {
        super(context.tasks(), new Page(Optional.empty()));
        this.context = context;
        this.original = original;
        this.clusters = List.copyOf(clusters);

        this.finished = finished;
        cluster.set(clusters.getFirst().name());
        name.set(original.name());
        project.set(original.project());
        watch(List.of(cluster, kind, mode, name, project, pool, member, folder));
    }

    @Override
    public Phrase title() {
        return Phrase.of(isVolume() ? "transfer.volume.form" : "transfer.form", key().title());
    }

    private boolean isVolume() {
        return original instanceof Entity.Volume;
    }

    private InstanceKey key() {
        return new InstanceKey(original.project(), original.name());
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(CLUSTER, PLACE);
    }

    @Override
    protected Phrase step(Page page) {
        return page.target().isEmpty() ? CLUSTER : PLACE;
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        page.target().ifPresentOrElse(target -> fillPlace(form, target), () -> fillCluster(form));
        return form.node();
    }

    private void fillCluster(Form form) {
        form.section(CLUSTER)
                .select(
                        "transfer-cluster",
                        cluster,
                        clusters.stream().map(SavedConnection::name).toList());
        if (!isVolume()) {
            form.section(Phrase.of("plan.action"))
                    .options(kind, Stream.of(Kind.values()).map(TransferWorkflow::option).toList());
        }
    }

    private static Form.Option<Kind> option(Kind kind) {
        var key = "transfer." + kind.id();
        return new Form.Option<>(
                kind,
                "transfer-" + kind.id(),
                Phrase.of(key + ".run"),
                Phrase.of(key + ".subtitle"));
    }

    private void fillPlace(Form form, ClusterImage target) {
        form.section(Phrase.of("instances.name"))
                .text("transfer-name", name, Phrase.verbatim(original.name()))
                .section(Phrase.of("transfer.form.project"))
                .select("transfer-project", project, target.definitions().projectNames())
                .section(Phrase.of("transfer.form.pool"))
                .select(
                        "transfer-pool",
                        pool,
                        orAutomatic(ImportPlan.pools(target, isVolume())),
                        Mode.AUTO.title());
        if (!members(target).isEmpty()) {
            form.section(Phrase.of("instances.target"))
                    .select(
                            "transfer-member",
                            member,
                            orAutomatic(members(target)),
                            Mode.AUTO.title());
        }
        if (isVolume()) {
            askFolder(form);
            return;
        }
        var modes =
                form.part()
                        .choice(
                                mode,
                                Stream.of(Mode.values())
                                        .map(one -> choice(form.part(), one))
                                        .toList());
        form.section(Phrase.of("transfer.form.mode")).add(modes.node());
        askFolder(form);
    }

    private Form.Choice<Mode> choice(Form content, Mode one) {
        content.note(Phrase.of("transfer.mode." + one.id() + ".hint"));
        return new Form.Choice<>(one, "transfer-" + one.id(), one.title(), content);
    }

    private void askFolder(Form form) {
        form.section(Phrase.of("transfer.form.folder"))
                .code("transfer-folder", folder, Phrase.verbatim(""));
    }

    private static List<String> members(ClusterImage target) {
        return target.members().size() > 1 ? ImportPlan.members(target) : List.of();
    }

    private static List<String> orAutomatic(List<String> names) {
        return Stream.concat(Stream.of(""), names.stream()).toList();
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return Optional.of(Phrase.of(page.target().isEmpty() ? "wizard.next" : "wizard.plan"));
    }

    @Override
    protected boolean isComplete(Page page) {
        return page.target().isEmpty()
                || (!name.get().isBlank()
                        && !project.get().isEmpty()
                        && TypedPath.parse(folder.get()).isPresent());
    }

    @Override
    protected void advance(Page page) {
        var chosen = cluster.get();
        var waiting = Phrase.of("transfer.form.reading", chosen);
        var sources = context.plans().sources();
        if (page.target().isEmpty()) {
            await(
                    waiting,
                    () -> OtherCluster.identify(chosen, sources).read(sources).image(),
                    this::showPlace);
            return;
        }
        var certificate = page.target().get().server().environment().certificateFingerprint();
        var request = request(new OtherCluster(chosen, certificate));
        var reader = RequestReader.of(context);
        // Reads the target again: the user may have created there what an earlier plan missed.
        await(
                waiting,
                () -> reader.apply(request),
                proposal -> {
                    stop();
                    finished.accept(proposal);
                });
    }

    private PlanRequest request(OtherCluster target) {
        var place = new ImportTarget(project.get(), name.get().strip(), pool.get(), member.get());
        var archives = TypedPath.parse(folder.get()).orElseThrow();
        return original instanceof Entity.Volume volume
                ? new VolumeTransferRequest(volume, target, place, archives)
                : new TransferRequest(
                        key(),
                        target,
                        new TransferOptions(kind.get(), mode.get(), place, archives));
    }

    private void showPlace(ClusterImage target) {
        clearUnlessIn(project, target.definitions().projectNames());
        clearUnlessIn(pool, ImportPlan.pools(target, isVolume()));
        clearUnlessIn(member, members(target));
        show(new Page(Optional.of(target)));
    }

    private static void clearUnlessIn(StringProperty chosen, List<String> offered) {
        if (!offered.contains(chosen.get())) {
            chosen.set("");
        }
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return new WizardError(
                Phrase.of("transfer.form.unread"),
                ErrorTexts.of(failure),
                Phrase.of("transfer.form.unread.advice"));
    }
}
