package dev.pileus.desktop.map;

import java.util.function.BooleanSupplier;
import javafx.event.EventHandler;
import javafx.geometry.Point2D;
import javafx.scene.input.GestureEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;

/// Zooms the map around the pointer, by wheel, trackpad or pinch.
final class MapZoom {
    /// The factor for one notch of a wheel.
    private static final double STEP = 1.1;

    /// The distance that JavaFX reports for one notch, in points.
    private static final double NOTCH = 40;

    /// Limits one event, since macOS accelerates a wheel that turns fast.
    private static final double MOST_NOTCHES = 4;

    private MapZoom() {}

    /// Makes the map follow the gestures while `enabled` holds.
    static void install(MapStage stage, BooleanSupplier enabled) {
        EventHandler<GestureEvent> zoom =
                event -> {
                    double factor = factor(event);
                    if (factor != 1 && enabled.getAsBoolean()) {
                        stage.lookThrough(
                                stage.camera()
                                        .zoomed(factor, new Point2D(event.getX(), event.getY())));
                        event.consume();
                    }
                };
        stage.addEventHandler(ScrollEvent.SCROLL, zoom);
        stage.addEventHandler(ZoomEvent.ZOOM, zoom);
    }

    /// Returns the factor by which an event zooms. Inertia does not zoom, so that the map stops
    /// with the fingers; nor does a swipe on a touch screen, which pans.
    static double factor(GestureEvent event) {
        double factor =
                switch (event) {
                    case ZoomEvent pinch -> pinch.getZoomFactor();
                    case ScrollEvent scroll when !scroll.isDirect() ->
                            Math.pow(
                                    STEP,
                                    Math.clamp(
                                            scroll.getDeltaY() / NOTCH,
                                            -MOST_NOTCHES,
                                            MOST_NOTCHES));
                    default -> 1;
                };
        return factor > 0 && !event.isInertia() ? factor : 1;
    }
}
