package dev.pileus.desktop.map;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;

/// Handles the keyboard on the map: arrow keys move between cards, including those in the tray;
/// with Shift they move between the instances of a card. Enter opens what is selected. The
/// shortcuts for member actions are handled by the window.
final class MapKeys {
    /// The weight of sideways distance, relative to distance in the arrow key's direction, when
    /// choosing the next card to select.
    private static final double SIDEWAYS = 3;

    private final Pane root;
    private final MapStage stage;
    private final MaintenanceTray tray;
    private final MapSelection selection;

    MapKeys(Pane root, MapStage stage, MaintenanceTray tray, MapSelection selection) {
        this.root = root;
        this.stage = stage;
        this.tray = tray;
        this.selection = selection;
    }

    void install() {
        root.setFocusTraversable(true);
        root.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private void pressed(KeyEvent event) {
        if (event.isShortcutDown() ? zoomed(event.getCode()) : acted(event)) {
            event.consume();
        }
    }

    private boolean zoomed(KeyCode key) {
        switch (key) {
            case PLUS, EQUALS, ADD -> stage.zoom(1.25);
            case MINUS, SUBTRACT -> stage.zoom(0.8);
            case DIGIT0, NUMPAD0 -> stage.fit();
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean acted(KeyEvent event) {
        var key = event.getCode();
        if (selection.isLocked()) {
            return key.isArrowKey(); // keeps the focus on the map
        }
        return switch (key) {
            case LEFT -> step(-1, 0);
            case RIGHT -> step(1, 0);
            case UP -> event.isShiftDown() ? stepInside(-1) : step(0, -1);
            case DOWN -> event.isShiftDown() ? stepInside(1) : step(0, 1);
            case ENTER -> inspect();
            default -> false;
        };
    }

    private boolean inspect() {
        var member = selection.member();
        var instance = selection.instance();
        if (member != null) {
            selection.inspect(member);
        } else if (instance != null) {
            selection.inspect(instance);
        }
        return member != null || instance != null;
    }

    /// Returns the card of the selected member or instance.
    private Optional<CardContent> current() {
        return stage.shown().places().stream()
                .map(MapLayout.Place::card)
                .filter(card -> card.member().equals(selection.member()) || position(card) >= 0)
                .findFirst();
    }

    private int position(CardContent card) {
        return selection.instance() == null
                ? -1
                : card.dots().stream().map(InstanceDot::key).toList().indexOf(selection.instance());
    }

    /// Selects the next or previous instance of the current card; the member precedes the first.
    private boolean stepInside(int step) {
        current()
                .ifPresent(card -> {
                    int next = Math.min(position(card) + step, card.dots().size() - 1);
                    if (next < 0) {
                        selection.select(card.member());
                    } else {
                        selection.select(card.dots().get(next).key());
                    }
                });
        return true;
    }

    /// A card's bounds in the scene, whether visible or not, and the action that scrolls it into
    /// view.
    private record Spot(String member, Bounds bounds, Runnable reveal) {
        double along(Spot to, int dx, int dy) {
            return dx * across(to) + dy * down(to);
        }

        double aside(Spot to, int dx, int dy) {
            return Math.abs(dy * across(to)) + Math.abs(dx * down(to));
        }

        private double across(Spot to) {
            return to.bounds.getCenterX() - bounds.getCenterX();
        }

        private double down(Spot to) {
            return to.bounds.getCenterY() - bounds.getCenterY();
        }
    }

    /// Selects the nearest card in a direction. Always returns true, which consumes the key, so
    /// that the focus stays on the map at its edge.
    private boolean step(int dx, int dy) {
        var spots = spots();
        var member = current().map(CardContent::member).orElse(selection.member());
        var here = spots.stream().filter(spot -> spot.member().equals(member));
        var next =
                here.findFirst()
                        .map(from -> nearest(from, spots, dx, dy))
                        .orElseGet(() -> spots.stream().findFirst());
        next.ifPresent(spot -> {
            selection.select(spot.member());
            spot.reveal().run();
        });
        return true;
    }

    private List<Spot> spots() {
        var standing =
                stage.shown().places().stream()
                        .map(place ->
                                new Spot(
                                        place.card().member(),
                                        stage.boundsInScene(place),
                                        () -> stage.reveal(place)));
        var resting =
                tray.cards().stream()
                        .flatMap(card ->
                                card.content().stream()
                                        .map(content ->
                                                new Spot(
                                                        content.member(),
                                                        card.localToScene(card.getLayoutBounds()),
                                                        () -> tray.reveal(card))));
        return Stream.concat(standing, resting).toList();
    }

    private static Optional<Spot> nearest(Spot from, List<Spot> spots, int dx, int dy) {
        return spots.stream()
                .filter(to -> from.along(to, dx, dy) > 1)
                .min(
                        Comparator.comparingDouble(
                                to -> from.along(to, dx, dy) + SIDEWAYS * from.aside(to, dx, dy)));
    }
}
