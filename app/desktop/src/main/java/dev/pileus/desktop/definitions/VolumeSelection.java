package dev.pileus.desktop.definitions;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Entity;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.definitions.VolumeChange.Kind;
import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.wizards.ValueWorkflow;
import dev.pileus.model.store.MemberImage;
import java.util.List;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.MenuButton;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// The volumes that are ticked on the page of a pool, and what can be done to all of them at once.
final class VolumeSelection {
    private static final Entity CONSOLE = new Entity.Console();

    private final ClusterContext context;
    private final KnownVolumes volumes;
    private final ObservableList<Entity.Volume> ticked = FXCollections.observableArrayList();
    private final List<Action> actions;

    VolumeSelection(ClusterContext context, KnownVolumes volumes) {
        this.context = context;
        this.volumes = volumes;
        actions = Stream.of(Kind.SNAPSHOT, Kind.MOVE, Kind.DELETE).map(this::action).toList();
    }

    /// Offers the actions in the palette, while the pool stays selected.
    void offer() {
        actions.forEach(context::offer);
        context.lifetime().follow(context.shell().selection().entity(), _ -> ticked.clear());
    }

    Node checkBox(Entity.Volume volume) {
        var box = new CheckBox();
        box.setId("select-volume-" + volume.name());
        box.setAccessibleText(volume.name());
        box.setSelected(ticked.contains(volume));
        box.setOnAction(_ -> {
            if (!ticked.remove(volume)) {
                ticked.add(volume);
            }
        });
        return box;
    }

    /// Returns the menu of the actions.
    Node menu(Messages messages, Lifetime shown) {
        var menu = new MenuButton(messages.text("definitions.volumes.selected"));
        menu.setId("volumes-selected");
        menu.getStyleClass().add("labeled");

        shown.follow(
                ticked,
                () -> {
                    var offered =
                            actions.stream().filter(one -> one.offered().test(CONSOLE)).toList();
                    menu.getItems().setAll(ActionMenu.items(offered, CONSOLE, messages));
                    menu.setDisable(offered.isEmpty());
                });
        return menu;
    }

    /// Unticks the volumes that are no longer listed.
    void prune() {
        ticked.removeIf(volume -> volumes.find(volume).isEmpty());
    }

    private Action action(Kind kind) {
        var action =
                Action.of(
                        "volumes." + kind.word(),
                        Phrase.of("definitions.volumes." + kind.word() + ".action"),
                        MaterialDesignD.DATABASE_OUTLINE,
                        entity -> entity.equals(CONSOLE) && isPossible(kind),
                        _ -> ask(kind));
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
        var batch = batch(kind, "");
        if (kind == Kind.DELETE) {
            propose(batch);
            return;
        }
        boolean moves = kind == Kind.MOVE;
        var members =
                context.image().members().stream()
                        .map(MemberImage::name)
                        .filter(name ->
                                !ticked.stream().allMatch(one -> one.location().equals(name)))
                        .toList();
        context.<String>ask(
                done ->
                        new ValueWorkflow(
                                context.tasks(),
                                batch.text("title"),
                                Phrase.of("wizard.plan"),
                                Phrase.of(moves ? "definitions.volume.member" : "definitions.name"),
                                moves ? members : List.of(),
                                done),
                target -> propose(batch(kind, target)));
    }

    private void propose(VolumeBatch batch) {
        context.plans().propose(Entity.of(List.copyOf(ticked)).orElse(CONSOLE), batch);
    }

    private VolumeBatch batch(Kind kind, String target) {
        var commands = context.commands();
        return new VolumeBatch(
                kind,
                selected().stream()
                        .filter(volume -> kind != Kind.MOVE || !volume.location().equals(target))
                        .map(volume ->
                                new VolumeChange(
                                        kind,
                                        ticked.getFirst().pool(),
                                        volume,
                                        target,
                                        "",
                                        commands))
                        .toList());
    }
}
