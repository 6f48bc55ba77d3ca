package dev.pileus.desktop.definitions;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.ChoiceWorkflow;
import dev.pileus.desktop.wizards.NameWorkflow;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.VolumeChange.Kind;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyEvent;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Tracks the ticked volumes on a pool's page and provides the bulk actions on them.
final class VolumeSelection {
    private static final Entity CONSOLE = new Entity.Console();

    private final ClusterContext context;
    private final KnownVolumes volumes;
    private final ObservableList<Entity.Volume> ticked = FXCollections.observableArrayList();
    private final ObservableList<Entity.Volume> listed = FXCollections.observableArrayList();
    private final List<Action> actions;

    VolumeSelection(ClusterContext context, KnownVolumes volumes) {
        this.context = context;
        this.volumes = volumes;
        actions = Stream.of(Kind.SNAPSHOT, Kind.MOVE, Kind.DELETE).map(this::action).toList();
    }

    /// Registers the bulk actions, and clears the ticks whenever the window's selection changes.
    void offer() {
        actions.forEach(context::offer);
        context.lifetime().follow(context.shell().selection().entity(), _ -> ticked.clear());
    }

    /// Returns the check box that selects a volume for bulk actions.
    ///
    /// @param shown the lifetime of the page
    Node checkBox(Entity.Volume volume, Lifetime shown) {
        var box = new CheckBox();
        box.setId("select-volume-" + volume.name());
        box.setAccessibleText(volume.name());
        shown.follow(ticked, () -> box.setSelected(ticked.contains(volume)));
        box.setOnAction(_ -> {
            if (!ticked.remove(volume)) {
                ticked.add(volume);
            }
        });
        return box;
    }

    /// Returns the box that ticks all volumes of the page, or none.
    CheckBox selectAll(Messages messages, Lifetime shown) {
        var box = new CheckBox(messages.text("definitions.volumes.all"));
        box.setId("select-volumes");
        shown.follow(listed, () -> box.setDisable(listed.isEmpty()));
        Runnable update =
                () -> box.setSelected(!listed.isEmpty() && ticked.size() == listed.size());
        shown.follow(listed, update);
        shown.follow(ticked, update);
        box.setOnAction(_ -> ticked.setAll(box.isSelected() ? listed : List.of()));
        return box;
    }

    /// Consumes the Delete key while volumes are ticked, so that it deletes them instead of the
    /// pool.
    void handleKey(KeyEvent key) {
        if (context.shell().look().workstation().deletes(key) && !ticked.isEmpty()) {
            key.consume();
            registered()
                    .filter(Action::danger)
                    .forEach(one -> context.shell().perform(one, CONSOLE));
        }
    }

    /// Returns the menu of bulk actions on the ticked volumes.
    Node menu(Messages messages, Lifetime shown) {
        var menu = new MenuButton(messages.text("definitions.volumes.selected"));
        menu.setId("volumes-selected");
        menu.getStyleClass().add("labeled");

        shown.follow(ticked, () -> menu.setDisable(ticked.isEmpty()));
        menu.setOnShowing(_ -> {
            var offered = registered().filter(one -> one.offered().test(CONSOLE)).toList();
            menu.getItems().setAll(ActionMenu.items(offered, CONSOLE, messages));
        });
        return menu;
    }

    /// Sets the volumes that the page lists, and unticks all others.
    void list(List<Entity.Volume> now) {
        listed.setAll(now);
        ticked.retainAll(new HashSet<>(now));
    }

    /// Returns the bulk actions from the registry, which adds the check of rights.
    private Stream<Action> registered() {
        return context.shell().actions().all().stream()
                .filter(one -> one.id().startsWith("volumes."));
    }

    private Action action(Kind kind) {
        var action =
                Action.of(
                                "volumes." + kind.word(),
                                Phrase.of("definitions.volumes." + kind.word() + ".action"),
                                MaterialDesignD.DATABASE_OUTLINE,
                                entity -> entity.equals(CONSOLE) && isPossible(kind),
                                _ -> ask(kind))
                        .needs(VolumeRequest.right(kind), _ -> subject())
                        .unless(_ -> context.whyVolumesAreBusy(subject()));
        return kind == Kind.DELETE ? action.dangerous() : action;
    }

    private boolean isPossible(Kind kind) {
        var selected = selected();
        return !selected.isEmpty()
                && selected.stream().allMatch(volume -> kind.isPossible(volume, context.image()));
    }

    private List<StorageVolume> selected() {
        return ticked.stream().flatMap(volume -> volumes.find(volume).stream()).toList();
    }

    private void ask(Kind kind) {
        if (kind == Kind.DELETE) {
            propose(kind, "");
            return;
        }
        var title = Phrase.of("definitions.volumes." + kind.word() + ".title", selected().size());
        var button = Phrase.of("wizard.plan");
        var label = Phrase.of("definitions.volume.member");
        context.<String>ask(
                done ->
                        kind == Kind.MOVE
                                ? new ChoiceWorkflow(
                                        context.tasks(), title, button, label, targets(), done)
                                : new NameWorkflow(
                                        context.tasks(),
                                        title,
                                        button,
                                        "",
                                        NameWorkflow::checkSnapshot,
                                        done),
                target -> propose(kind, target));
    }

    private List<String> targets() {
        return context.image().members().stream()
                .filter(member -> !member.isSilent())
                .map(MemberImage::name)
                .filter(name -> !ticked.stream().allMatch(one -> one.location().equals(name)))
                .toList();
    }

    private Entity subject() {
        return Entity.of(List.copyOf(ticked)).orElse(CONSOLE);
    }

    private void propose(Kind kind, String target) {
        var selected = selected();
        if (selected.isEmpty()) {
            // Proposes nothing: the selected volumes were deleted while the form was open.
            return;
        }
        var pool = ticked.getFirst().pool();
        var names = selected.stream().map(volume -> KnownVolumes.entity(pool, volume)).toList();
        context.plans()
                .propose(
                        Proposal.of(new VolumeRequest.Batch(kind, names, target))
                                .with(VolumeListing.facts(context.image(), pool, selected)));
    }
}
