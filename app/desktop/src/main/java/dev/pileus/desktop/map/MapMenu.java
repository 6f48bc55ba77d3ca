package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;

/// The context menus of the map: a member's or an instance's actions on its card, and on the free
/// area of a lane, the actions that add a member and that maintain the lane's members.
final class MapMenu {
    /// The ID of the window-wide action that adds a member. It cannot be told a failure domain, so
    /// a lane's context menu uses only its title and icon.
    static final String ADD = "member.add";

    /// The ID of the action that starts a rolling maintenance of some or all members.
    static final String MAINTAIN = "rolling.start";

    private final Messages messages;
    private final Actions actions;
    private final ContextMenu menu = new ContextMenu();

    MapMenu(Messages messages, Actions actions) {
        this.messages = messages;
        this.actions = actions;
    }

    /// Installs the context menus on the map and the maintenance tray.
    ///
    /// @param add starts adding a member to the clicked lane
    void installOn(
            MapStage stage,
            MaintenanceTray tray,
            MapSelection selection,
            Consumer<MapLayout.Lane> add) {
        for (Node area : List.of(stage, tray)) {
            area.addEventFilter(
                    ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                    event -> {
                        if (selection.isLocked()) {
                            event.consume();
                        }
                    });
        }
        stage.addEventHandler(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                event -> {
                    var place = stage.placeAt(event.getX(), event.getY());
                    var dot = stage.dotAt(new Point2D(event.getSceneX(), event.getSceneY()));
                    if (dot.isPresent()) {
                        if (!selection.instances().contains(dot.get().key())) {
                            selection.select(dot.get().key());
                        }
                        open(MapActions.entityOf(selection.instances()), stage, event);
                        return;
                    }
                    open(place.map(MapLayout.Place::card), stage, event, selection);
                    if (place.isEmpty()) {
                        stage.laneAt(event.getX(), event.getY())
                                .map(lane ->
                                        Stream.of(adding(() -> add.accept(lane)), maintaining(lane))
                                                .flatMap(Optional::stream)
                                                .toList())
                                .filter(items -> !items.isEmpty())
                                .ifPresent(items -> show(items, stage, event));
                    }
                });
        tray.addEventHandler(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                event ->
                        open(
                                tray.cards().stream()
                                        .filter(card ->
                                                card.localToScene(card.getLayoutBounds())
                                                        .contains(
                                                                event.getSceneX(),
                                                                event.getSceneY()))
                                        .findFirst()
                                        .flatMap(TrayCard::content),
                                tray,
                                event,
                                selection));
    }

    private void open(
            Optional<CardContent> card,
            Node owner,
            ContextMenuEvent event,
            MapSelection selection) {
        menu.hide();
        if (card.isEmpty()) {
            return;
        }
        var member = card.get().member();
        if (!selection.members().contains(member)) {
            selection.select(member);
        }
        open(Entity.ofMembers(selection.members()), owner, event);
    }

    private void open(Entity entity, Node owner, ContextMenuEvent event) {
        menu.hide();
        var items = ActionMenu.items(actions.offeredFor(entity), entity, messages);
        if (!items.isEmpty()) {
            show(items, owner, event);
        }
    }

    private Optional<MenuItem> adding(Runnable add) {
        return actions.offeredFor(new Entity.Console()).stream()
                .filter(action -> action.id().equals(ADD))
                .findFirst()
                .map(action -> {
                    var item = new MenuItem(messages.text(action.title()), Icons.of(action.icon()));
                    item.setOnAction(_ -> add.run());
                    return item;
                });
    }

    private Optional<MenuItem> maintaining(MapLayout.Lane lane) {
        var members =
                Stream.concat(lane.cards().stream(), lane.resting().stream())
                        .<Entity>map(card -> new Entity.Member(card.member()));
        return Entity.of(members.toList())
                .filter(_ -> !lane.name().isEmpty())
                .flatMap(entity ->
                        actions.offeredFor(entity).stream()
                                .filter(action -> action.id().equals(MAINTAIN))
                                .findFirst()
                                .map(action -> {
                                    var item =
                                            new MenuItem(
                                                    messages.text(
                                                            "rolling.start.lane", lane.name()),
                                                    Icons.of(action.icon()));
                                    item.setId("menu-lane-maintain");
                                    item.setMnemonicParsing(false);
                                    item.setOnAction(_ -> actions.perform(action, entity));
                                    return item;
                                }));
    }

    private void show(List<? extends MenuItem> items, Node owner, ContextMenuEvent event) {
        menu.getItems().setAll(items);
        menu.show(owner, event.getScreenX(), event.getScreenY());
        event.consume();
    }
}
