package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.DropTarget;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// Handles the mouse on the map: selecting, panning, zooming, dragging a card to the tray, the bin
/// or another lane, and dragging an instance to another member. Finds cards by layout position
/// rather than by node, so that this works at every zoom.
final class MapGestures {

    private final Pane root;
    private final Places places;
    private final MapStage stage;
    private final MaintenanceTray tray;
    private final RemovalBin bin;
    private final Supplier<LaneMode> lanes;
    private final MapSelection selection;
    private final CardTexts texts;
    private final MapActions actions;
    private final Runnable refresh;
    private final Tooltip hint = new Tooltip();
    private @Nullable DraggedItem drag;
    private @Nullable DragFeedback feedback;
    private @Nullable Point2D panFrom;

    /// What the first press of a click or double click has hit. The inspector may open after it,
    /// which moves the cards under the pointer.
    private @Nullable DraggedItem hit;

    /// The nodes of the map that take part in mouse gestures.
    ///
    /// @param dragLayer the topmost layer, which holds the drag image
    /// @param newDomain the drop area that creates a failure domain
    record Places(
            Pane root,
            Pane dragLayer,
            MapStage stage,
            MaintenanceTray tray,
            RemovalBin bin,
            Node newDomain) {}

    MapGestures(
            Places places,
            Supplier<LaneMode> lanes,
            MapSelection selection,
            CardTexts texts,
            MapActions actions,
            Runnable refresh) {
        this.root = places.root();
        this.places = places;
        this.stage = places.stage();
        this.tray = places.tray();
        this.bin = places.bin();
        this.lanes = lanes;
        this.selection = selection;
        this.texts = texts;
        this.actions = actions;
        this.refresh = refresh;
    }

    void install() {
        // Registers event filters, since the maintenance tray's scroll pane would consume a mouse
        // press before it bubbles up.
        for (Node area : new Node[] {stage, tray, bin}) {
            area.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
            area.addEventFilter(MouseEvent.MOUSE_CLICKED, this::clicked);
        }
        // Tracks drags on the root pane, so that they continue outside the map and tray, and after
        // the pressed node is replaced.
        root.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::dragged);
        root.addEventFilter(MouseEvent.MOUSE_RELEASED, this::released);
        MapZoom.install(stage, () -> drag == null);
        stage.addEventHandler(MouseEvent.MOUSE_MOVED, this::hovered);
        stage.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> hint.hide());
        // Registers the key filter on the scene, so that Esc cancels a drag whichever node has the
        // focus.
        EventHandler<KeyEvent> escape = this::escape;
        root.sceneProperty()
                .subscribe((before, now) -> {
                    if (before != null) {
                        before.removeEventFilter(KeyEvent.KEY_PRESSED, escape);
                    }
                    if (now != null) {
                        now.addEventFilter(KeyEvent.KEY_PRESSED, escape);
                    }
                });
    }

    private void pressed(MouseEvent event) {
        root.requestFocus();
        hint.hide();
        if (event.getButton() != MouseButton.PRIMARY) {
            return;
        }
        var point = scenePoint(event);
        hit = event.getClickCount() > 1 && hit != null ? hit.pressedAgain(point) : dragAt(point);
        drag = selection.isLocked() ? null : hit;
        if (drag == null && isOver(stage, point) && !stage.isExpectedAt(point)) {
            panFrom = point;
        }
    }

    /// Returns the drag that would begin at a point, preferring an instance's dot to its member's
    /// card; null if there is no card.
    private @Nullable DraggedItem dragAt(Point2D point) {
        var card = cardAt(point);
        if (card.isEmpty()) {
            return null;
        }
        var member = card.get().member();
        if (isOver(tray, point)) {
            return new DraggedItem(new Entity.Member(member), member, "", true, point);
        }
        var lane = laneAt(point).map(MapLayout.Lane::name).orElse("");
        Entity subject =
                stage.dotAt(point)
                        .<Entity>map(dot -> new Entity.Instance(dot.project(), dot.name()))
                        .orElseGet(() -> membersWith(member));
        return new DraggedItem(subject, member, lane, false, point);
    }

    /// Returns the members to drag: all selected members if the pressed one is among them,
    /// otherwise only that one.
    private Entity membersWith(String member) {
        return selection.members().contains(member)
                ? Entity.ofMembers(selection.members())
                : new Entity.Member(member);
    }

    private void dragged(MouseEvent event) {
        var point = scenePoint(event);
        if (panFrom != null) {
            stage.setCursor(Cursor.CLOSED_HAND);
            stage.pan(point.getX() - panFrom.getX(), point.getY() - panFrom.getY());
            panFrom = point;
        }
        if (drag == null) {
            return;
        }
        if (drag.shouldBegin(point)) {
            if (!drag.isOfMember() && selection.instances().size() > 1) {
                select(drag, false); // a drag moves one instance
            }
            feedback = new DragFeedback(places, actions, drag, lanes.get());
        }
        if (feedback != null) {
            feedback.aim(point, targetAt(drag, point, event.isShiftDown()));
        }
    }

    private Optional<DropTarget> targetAt(DraggedItem moving, Point2D point, boolean shift) {
        if (!moving.isOfMember()) {
            return cardAt(point)
                    .map(CardContent::member)
                    .filter(member -> !member.equals(moving.member()))
                    .map(DropTarget.OtherMember::new);
        }
        if (isOver(bin, point)) {
            return Optional.of(new DropTarget.Bin());
        }
        if (isOver(places.newDomain(), point)) {
            return Optional.of(new DropTarget.NewDomain());
        }
        if (moving.fromTray()) {
            var lane = laneAt(point).map(MapLayout.Lane::name).orElse("");
            return isOver(stage, point) && !isOver(tray, point)
                    ? Optional.of(new DropTarget.Lane(lanes.get(), lane, "", false))
                    : Optional.empty();
        }
        if (isOver(tray, point)) {
            return Optional.of(new DropTarget.Maintenance());
        }
        return laneAt(point)
                .map(MapLayout.Lane::name)
                .filter(lane -> !lane.equals(moving.lane()))
                .map(lane -> new DropTarget.Lane(lanes.get(), lane, moving.lane(), shift));
    }

    private void released(MouseEvent event) {
        panFrom = null;
        stage.setCursor(Cursor.DEFAULT);
        var ended = drag;
        if (ended == null) {
            return;
        }
        var moved = ended.isMoving();
        var dropped = targetAt(ended, scenePoint(event), event.isShiftDown());
        end();
        if (selection.isLocked()) {
            return; // a key has opened the past during the drag
        }
        if (moved) {
            dropped.ifPresent(place -> actions.drop(ended.subject(), place));
        } else {
            select(ended, event.isShortcutDown());
        }
    }

    /// Selects what was clicked, or adds it to a selection of its kind.
    private void select(DraggedItem clicked, boolean adding) {
        if (clicked.subject() instanceof Entity.Instance(var project, var name)) {
            var instance = new InstanceKey(project, name);
            if (adding) {
                selection.toggle(instance);
            } else {
                selection.select(instance);
            }
        } else if (adding) {
            selection.toggle(clicked.member());
        } else {
            selection.select(clicked.member());
        }
    }

    private void escape(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE && drag != null) {
            end();
            event.consume();
        }
    }

    /// Ends the drag and removes all of its visual feedback.
    private void end() {
        if (feedback != null) {
            feedback.end();
        }
        drag = null;
        feedback = null;
        refresh.run();
    }

    private void clicked(MouseEvent event) {
        if (selection.isLocked()
                || event.getButton() != MouseButton.PRIMARY
                || !event.isStillSincePress()
                || (hit == null && isOnExpected(scenePoint(event)))) {
            return;
        }
        if (hit != null && event.getClickCount() == 2) {
            inspect(hit);
        } else if (hit == null && isOver(stage, scenePoint(event))) {
            selection.clear();
            if (event.getClickCount() == 2) {
                domainAt(scenePoint(event)).ifPresent(actions::addMember);
            }
        }
    }

    private void inspect(DraggedItem clicked) {
        if (clicked.subject() instanceof Entity.Instance(var project, var name)) {
            selection.inspect(new InstanceKey(project, name));
        } else {
            selection.inspect(clicked.member());
        }
    }

    private boolean isOnExpected(Point2D point) {
        return isOver(stage, point) && stage.isExpectedAt(point);
    }

    private void hovered(MouseEvent event) {
        var text =
                stage.dotAt(scenePoint(event))
                        .filter(_ -> !stage.isListing())
                        .map(stage.facts()::hint)
                        .or(() -> stage.markAt(event.getX(), event.getY()).map(texts::accessible));
        if (text.isEmpty()) {
            hint.hide();
        } else {
            hint.setText(text.get());
            hint.show(stage, event.getScreenX() + 12, event.getScreenY() + 14);
        }
    }

    private Optional<CardContent> cardAt(Point2D point) {
        if (isOver(stage, point)) {
            var local = stage.sceneToLocal(point);
            return stage.placeAt(local.getX(), local.getY()).map(MapLayout.Place::card);
        }
        return tray.cards().stream()
                .filter(card -> isOver(card, point))
                .findFirst()
                .flatMap(TrayCard::content);
    }

    private Optional<MapLayout.Lane> laneAt(Point2D point) {
        var local = stage.sceneToLocal(point);
        return isOver(stage, point) ? stage.laneAt(local.getX(), local.getY()) : Optional.empty();
    }

    /// Returns the failure domain at a point of the map; empty unless the map is arranged by
    /// failure domain.
    private Optional<String> domainAt(Point2D point) {
        return laneAt(point)
                .filter(_ -> lanes.get() == LaneMode.FAILURE_DOMAINS)
                .map(MapLayout.Lane::name);
    }

    private static boolean isOver(Node node, Point2D scenePoint) {
        return node.getScene() != null
                && node.isVisible()
                && node.localToScene(node.getLayoutBounds()).contains(scenePoint);
    }

    private static Point2D scenePoint(MouseEvent event) {
        return new Point2D(event.getSceneX(), event.getSceneY());
    }
}
