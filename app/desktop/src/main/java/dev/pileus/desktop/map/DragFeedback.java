package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.map.MapActions.DropTarget;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.map.MapGestures.Places;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;

/// Previews the effect of dropping a member or instance that is dragged on the cluster map, from
/// the first movement to the end of the drag.
final class DragFeedback {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");

    /// The gap in pixels between the drag image and the drop areas.
    private static final double MARGIN = 8;

    private final Places places;
    private final MapStage stage;
    private final MapActions actions;
    private final DraggedItem item;
    private Optional<DragForecast> usual = Optional.empty();
    private Optional<DragForecast> removal = Optional.empty();
    private boolean lifted;
    private Optional<DropTarget> target = Optional.empty();

    /// Starts the feedback for a drag: creates the drag image and, for a member, shows the drop
    /// areas.
    DragFeedback(Places places, MapActions actions, DraggedItem item, LaneMode lanes) {
        this.places = places;
        this.stage = places.stage();
        this.actions = actions;
        this.item = item;
        item.lift(places.dragLayer());
        if (!item.isOfMember()) {
            return;
        }
        DropTarget usualTarget =
                item.fromTray()
                        ? new DropTarget.Lane(lanes, "", "", false)
                        : new DropTarget.Maintenance();
        actions.forecast(
                item.subject(),
                usualTarget,
                found -> {
                    usual = Optional.of(found);
                    showLateForecast();
                });
        actions.forecast(
                item.subject(),
                new DropTarget.Bin(),
                found -> {
                    removal = Optional.of(found);
                    showLateForecast();
                });
        lift(true);
        places.newDomain().setVisible(lanes == LaneMode.FAILURE_DOMAINS && !item.fromTray());
        announce();
        // Lays out at once: the drop previews determine the maintenance tray's height, which limits
        // where the drag image may go.
        places.root().applyCss();
        places.root().layout();
    }

    /// Moves the drag image to the pointer, and previews the effect of a drop on the target under
    /// it.
    void aim(Point2D pointer, Optional<DropTarget> newTarget) {
        if (!newTarget.equals(target)) {
            target = newTarget;
            announce();
            showTarget();
        }
        item.moveTo(pointer, freeArea());
    }

    /// Removes the drag image and all drop previews and highlights.
    void end() {
        target = Optional.empty();
        item.end();
        lift(false);
        places.tray().announce(null, false);
        places.bin().announce(null, false);
        places.newDomain().setVisible(false);
        stage.showArrivals(Map.of());
        stage.markLane(null, "");
    }

    /// Returns the area above the maintenance tray, in scene coordinates, in which the drag image
    /// hides no drop preview.
    private Bounds freeArea() {
        var map = stage.localToScene(stage.getLayoutBounds());
        var tray = places.tray().localToScene(places.tray().getLayoutBounds());
        var height = Math.max(0, tray.getMinY() - MARGIN - map.getMinY());
        return new BoundingBox(map.getMinX(), map.getMinY(), map.getWidth(), height);
    }

    private void showLateForecast() {
        if (lifted) {
            announce();
            showTarget();
        }
    }

    private void announce() {
        places.tray().announce(usual.orElse(null), isAimedAt(DropTarget.Maintenance.class));
        places.bin().announce(removal.orElse(null), isAimedAt(DropTarget.Bin.class));
        places.newDomain().pseudoClassStateChanged(TARGET, isAimedAt(DropTarget.NewDomain.class));
    }

    private boolean isAimedAt(Class<? extends DropTarget> kind) {
        return target.filter(kind::isInstance).isPresent();
    }

    private void showTarget() {
        var aimed = target;
        switch (aimed.orElse(null)) {
            case null -> show(Optional.empty());
            case DropTarget.NewDomain _ -> show(Optional.empty());
            case DropTarget.Maintenance _ -> show(usual);
            case DropTarget.Bin _ -> show(removal);
            case DropTarget.Lane _, DropTarget.OtherMember _ ->
                    actions.forecast(
                            item.subject(),
                            aimed.orElseThrow(),
                            found -> {
                                if (aimed.equals(target)) {
                                    show(Optional.of(found));
                                }
                            });
        }
    }

    private void show(Optional<DragForecast> forecast) {
        var sentence = forecast.map(DragForecast::sentence).orElse("");
        stage.showArrivals(forecast.map(DragForecast::arrivals).orElse(Map.of()));
        stage.markLane(
                target.orElse(null) instanceof DropTarget.Lane lane ? lane.name() : null, sentence);
        item.say(sentence);
    }

    private void lift(boolean up) {
        lifted = up;
        stage.lift(up && !item.fromTray() ? item.member() : null);
        trayCard().ifPresent(card -> card.lift(up));
    }

    private Optional<TrayCard> trayCard() {
        return places.tray().cards().stream()
                .filter(card ->
                        card.content()
                                .filter(shown -> shown.member().equals(item.member()))
                                .isPresent())
                .findFirst();
    }
}
