package dev.pileus.desktop.definitions;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.archives.ExportActions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.instances.schedules.ScheduleActions;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeChange.Kind;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.history.History;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// The inspector tab that lists a storage pool's custom volumes, with their actions.
final class VolumeTab {
    private final ClusterContext context;
    private final KnownVolumes volumes;
    private final VolumeSelection selection;

    VolumeTab(ClusterContext context, History history) {
        this.context = context;
        this.volumes = new KnownVolumes(context, history);
        this.selection = new VolumeSelection(context, volumes);
    }

    /// Registers the volume actions, the export and snapshot schedule actions that also apply to
    /// instances, and the search source for volumes.
    void offer() {
        context.offer(
                Action.of(
                                "volume.create",
                                Phrase.of("definitions.volume.new"),
                                MaterialDesignD.DATABASE_PLUS_OUTLINE,
                                entity ->
                                        entity instanceof Entity.StoragePool pool
                                                && isCreated(pool),
                                this::create)
                        .needs(
                                Right.CREATE,
                                pool ->
                                        new Entity.Volume(
                                                pool.name(),
                                                context.home("features.storage.volumes"),
                                                "",
                                                "")));
        Arrays.stream(Kind.values())
                .filter(kind -> kind != Kind.CREATE)
                .map(this::action)
                .forEach(context::offer);
        new ExportActions(context, volumes::find).offer();
        new ScheduleActions(context, volumes::find).offer();
        selection.offer();
        context.shell()
                .search()
                .add(new EntitySource(context.shell(), _ -> volumes.things()), context.lifetime());
    }

    private boolean isCreated(Entity.StoragePool pool) {
        return DefinitionRequest.presence(pool, context.image().definitions()).isCreated();
    }

    private void create(Subject pool) {
        var image = context.image();
        ask(
                Kind.CREATE,
                pool.name(),
                VolumeChange.fresh(volumes.home(image), "", "", StorageVolume.FILESYSTEM),
                List.of());
    }

    private Action action(Kind kind) {
        boolean attaches = kind == Kind.ATTACH || kind == Kind.DETACH;
        var action =
                Action.of(
                                "volume." + kind.word(),
                                Phrase.of(
                                        "actions.dialog",
                                        Phrase.of("definitions.volume." + kind.word() + ".run")),
                                MaterialDesignD.DATABASE_OUTLINE,
                                entity ->
                                        volumes.find(entity)
                                                .filter(volume ->
                                                        kind.isPossible(
                                                                ((Entity.Volume) entity).pool(),
                                                                volume,
                                                                context.image()))
                                                .isPresent(),
                                entity -> ask(kind, (Entity.Volume) entity))
                        .needs(
                                attaches ? Right.EDIT : VolumeRequest.right(kind),
                                volume -> attaches ? new Entity.Instance("", "") : volume)
                        .unless(context::whyVolumesAreBusy);
        return kind == Kind.DELETE ? action.dangerous() : action;
    }

    /// Returns the tab content that lists a pool's custom volumes.
    Content open(Subject pool) {
        return (messages, shown) -> open(pool, messages, shown);
    }

    private Node open(Subject pool, Messages messages, Lifetime shown) {
        var list =
                DetailPage.list(
                        context.tasks(),
                        messages,
                        shown,
                        Bindings.createObjectBinding(
                                volumes::work,
                                context.cluster().image(),
                                volumes.lastEvent(),
                                context.shell().projects().chosen()),
                        () -> {
                            var found = volumes.read(pool.name());
                            var listed =
                                    found.stream()
                                            .map(one -> KnownVolumes.entity(pool.name(), one))
                                            .toList();
                            FxThread.later(() -> {
                                if (!shown.hasEnded()) {
                                    selection.list(listed);
                                }
                            });
                            return found;
                        },
                        volume ->
                                line(
                                        KnownVolumes.entity(pool.name(), volume),
                                        volume,
                                        messages,
                                        shown),
                        messages.text("definitions.volumes.none"));
        var bar =
                DetailPage.row(
                        selection.selectAll(messages, shown), selection.menu(messages, shown));
        var importing =
                Widgets.button(
                        "volumes-import",
                        messages.text("exports.do.importVolume"),
                        () -> context.shell().actions().run("volume.import", pool));
        shown.follow(
                context.cluster().image(),
                image ->
                        Widgets.show(
                                importing,
                                image.capabilities().archives().storesBackups()
                                        && ImportPlan.pools(image, true).contains(pool.name())));
        var page = DetailPage.of(bar, list, context.guarded(importing, "volume.import", pool));
        page.addEventHandler(KeyEvent.KEY_PRESSED, selection::handleKey);
        return page;
    }

    private Node line(
            Entity.Volume entity, StorageVolume volume, Messages messages, Lifetime shown) {
        var name =
                Widgets.label(
                        new InstanceKey(entity.project(), entity.name()).title(), "fact-value");
        var users =
                volume.usedBy().stream().map(url -> url.replaceAll("\\?.*|[^?]*/", "")).toList();
        var use =
                messages.text(
                        Phrase.of(
                                "definitions.volume.use",
                                users.size(),
                                Phrase.firstOf(users, 3, ", ")));
        var schedule =
                SnapshotSettings.brief(volume.config().getOrDefault(SnapshotSettings.SCHEDULE, ""));
        var place =
                Stream.of(
                                volume.location(),
                                use,
                                volume.config().getOrDefault("size", ""),
                                volume.hasFiles() ? "" : volume.contentType(),
                                SnapshotSettings.of(volume).isScheduled()
                                        ? messages.text(Phrase.of("schedule.mark", schedule))
                                        : "")
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" · "));
        var menu = new MenuButton("", Icons.of(MaterialDesignD.DOTS_HORIZONTAL));
        menu.getStyleClass().addAll("tool", "no-arrow");
        menu.setId("volume-" + entity.name());
        menu.setAccessibleText(messages.text("definitions.volume.menu", entity.name()));
        menu.setOnShowing(_ -> {
            var actions = context.shell().actions().offeredFor(entity);
            menu.getItems().setAll(ActionMenu.items(actions, entity, messages));
        });
        var title =
                Widgets.row(
                        8,
                        selection.checkBox(entity, shown),
                        new VBox(name, DetailPage.remark(place)));
        return DetailPage.row(title, menu);
    }

    private void ask(Kind kind, Entity.Volume entity) {
        var pool = entity.pool();
        var volume = volumes.find(entity).orElseThrow();
        if (kind == Kind.DELETE) {
            context.plans().propose(proposal(new VolumeRequest.Delete(entity), pool, volume));
        } else if (kind.isOfSnapshot()) {
            context.start(
                    "look for snapshots",
                    () -> context.server().volumes().snapshots(pool, volume),
                    snapshots -> ask(kind, pool, volume, snapshots),
                    context::report);
        } else {
            ask(kind, pool, volume, List.of());
        }
    }

    /// Opens the form for a volume operation, or shows a notice if it needs a snapshot and the
    /// volume has none.
    ///
    /// @param snapshots the snapshot names to choose from
    private void ask(Kind kind, String pool, StorageVolume volume, List<String> snapshots) {
        if (kind.isOfSnapshot() && snapshots.isEmpty()) {
            context.shell().hint(Phrase.of("instances.snapshots.none"));
            return;
        }
        context.<VolumeRequest>ask(
                done ->
                        new VolumeWorkflow(
                                kind,
                                pool,
                                volume,
                                snapshots,
                                context.image(),
                                context.tasks(),
                                done),
                (request, edit) ->
                        context.plans().run(proposal(request, pool, volume).editedBy(edit)));
    }

    private Proposal proposal(VolumeRequest request, String pool, StorageVolume volume) {
        return Proposal.of(request)
                .with(VolumeListing.facts(context.image(), pool, List.of(volume)));
    }
}
