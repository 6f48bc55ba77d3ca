package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;

/// The context menus of the map: a member's or an instance's actions on its card, and on the free
/// area of a lane, the actions that add a member and that evacuate, restore and maintain the lane's
/// members.
final class MapMenu {
    /// The ID of the window-wide action that adds a member. It cannot be told a failure domain, so
    /// a lane's context menu uses only its title and icon.
    static final String ADD = "member.add";

    /// The ID of the action that starts a rolling maintenance of some or all members.
    static final String MAINTAIN = "rolling.start";

    private final Messages messages;
    private final Actions actions;
    private final ContextMenu menu = new ContextMenu();

    /// An action on all members of a failure domain or group.
    private enum LaneAction {
        EVACUATE("member.evacuate", "plan.lane.evacuate"),
        RESTORE("member.restore", "plan.lane.restore"),
        MAINTAIN(MapMenu.MAINTAIN, "rolling.start.lane");

        private final String id;
        private final String title;

        LaneAction(String id, String title) {
            this.id = id;
            this.title = title;
        }
    }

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
                                .map(lane -> items(lane, add))
                                .filter(items -> !items.isEmpty())
                                .ifPresent(items -> show(items, stage, event));
                    }
                });
        tray.addEventHandler(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                event -> {
                    var card =
                            tray.cards().stream()
                                    .filter(shown ->
                                            shown.localToScene(shown.getLayoutBounds())
                                                    .contains(event.getSceneX(), event.getSceneY()))
                                    .findFirst()
                                    .flatMap(TrayCard::content);
                    open(card, tray, event, selection);
                    card.flatMap(clicked -> restoringDomain(clicked.home(), tray))
                            .ifPresent(item -> menu.getItems().addFirst(item));
                });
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

    private List<MenuItem> items(MapLayout.Lane lane, Consumer<MapLayout.Lane> add) {
        var cards = Stream.concat(lane.cards().stream(), lane.resting().stream()).toList();
        return Stream.concat(
                        Stream.of(adding(() -> add.accept(lane))),
                        Stream.of(LaneAction.values())
                                .map(action -> item(action, lane.name(), cards)))
                .flatMap(Optional::stream)
                .toList();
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

    /// Offers to restore a failure domain with several evacuated members, whose lane may be gone.
    private Optional<MenuItem> restoringDomain(String domain, MaintenanceTray tray) {
        var cards =
                tray.cards().stream()
                        .flatMap(card -> card.content().stream())
                        .filter(card -> card.home().equals(domain))
                        .toList();
        return item(LaneAction.RESTORE, domain, cards).filter(_ -> cards.size() > 1);
    }

    /// Returns the item of an action on all these members; empty if it is not offered for them.
    ///
    /// @param name that of their failure domain or group
    private Optional<MenuItem> item(LaneAction wanted, String name, List<CardContent> cards) {
        var members = cards.stream().<Entity>map(card -> new Entity.Member(card.member()));
        return Entity.of(members.toList())
                .filter(_ -> !name.isEmpty())
                .flatMap(entity ->
                        actions.offeredFor(entity).stream()
                                .filter(action -> action.id().equals(wanted.id))
                                .findFirst()
                                .map(action -> {
                                    var item =
                                            new MenuItem(
                                                    messages.text(wanted.title, name),
                                                    Icons.of(action.icon()));
                                    item.setId(
                                            "menu-lane-" + wanted.name().toLowerCase(Locale.ROOT));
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
