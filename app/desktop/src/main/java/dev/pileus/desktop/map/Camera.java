package dev.pileus.desktop.map;

import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

/// The zoom and offset with which the window shows the cluster map: screen = map × zoom + offset.
/// Immutable.
record Camera(double zoom, double offsetX, double offsetY) {
    static final double LEAST = 0.02;
    static final double MOST = 2;

    /// The zoom up to which a small map is enlarged to fill the view.
    static final double MOST_FITTED = 1.25;

    static final Camera START = new Camera(1, 0, 0);

    Camera {
        zoom = Math.clamp(zoom, LEAST, MOST);
    }

    /// Returns the camera that shows the whole map, centred.
    static Camera fit(MapLayout layout, double width, double height) {
        if (layout.width() <= 0 || layout.height() <= 0 || width <= 0 || height <= 0) {
            return START;
        }
        var zoom =
                Math.min(MOST_FITTED, Math.min(width / layout.width(), height / layout.height()));
        var top = Detail.at(zoom) == Detail.MARK ? LaneFrame.CAPTION_HEIGHT : 0;
        return new Camera(Math.min(zoom, (height - top) / layout.height()), 0, top)
                .centred(layout, width, height);
    }

    private Camera centred(MapLayout layout, double width, double height) {
        return new Camera(
                zoom,
                Math.max(0, (width - layout.width() * zoom) / 2),
                Math.max(offsetY, (height - layout.height() * zoom) / 2));
    }

    Camera moved(double dx, double dy) {
        return new Camera(zoom, offsetX + dx, offsetY + dy);
    }

    /// Pans as far as an edge of the map: a map that fits stays in view, and a larger one keeps
    /// filling it.
    Camera panned(double dx, double dy, MapLayout layout, double width, double height) {
        return new Camera(
                zoom,
                limited(offsetX, dx, width - layout.width() * zoom),
                limited(offsetY, dy, height - layout.height() * zoom));
    }

    /// An offset that zooming has left beyond the limits does not jump, but can only come back.
    private static double limited(double offset, double step, double spare) {
        return Math.clamp(
                offset + step,
                Math.min(offset, Math.min(0, spare)),
                Math.max(offset, Math.max(0, spare)));
    }

    /// Zooms by a factor, keeping the map point under the pivot (in screen coordinates) in place.
    Camera zoomed(double factor, Point2D pivot) {
        var target = Math.clamp(zoom * factor, LEAST, MOST);
        var ratio = target / zoom;
        return new Camera(
                target,
                pivot.getX() - (pivot.getX() - offsetX) * ratio,
                pivot.getY() - (pivot.getY() - offsetY) * ratio);
    }

    Point2D toMap(double screenX, double screenY) {
        return new Point2D((screenX - offsetX) / zoom, (screenY - offsetY) / zoom);
    }

    Rectangle2D toScreen(Rectangle2D map) {
        return new Rectangle2D(
                map.getMinX() * zoom + offsetX,
                map.getMinY() * zoom + offsetY,
                map.getWidth() * zoom,
                map.getHeight() * zoom);
    }

    /// Returns the part of the map, in map units, that a viewport of this size shows.
    Rectangle2D visible(double width, double height) {
        return new Rectangle2D(-offsetX / zoom, -offsetY / zoom, width / zoom, height / zoom);
    }
}
