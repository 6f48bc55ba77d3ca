package dev.pileus.desktop.map;

import java.util.List;
import java.util.Set;
import javafx.geometry.Rectangle2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.paint.Color;
import org.jspecify.annotations.Nullable;

/// Draws the map at the lowest level of detail: one coloured mark per member, in a single pass.
final class MarksCanvas extends Canvas {
    private static final double FADED = 0.35;
    private static final double SELECTION_GAP = 2;

    private final MapColours colours;
    private @Nullable Picture painted;

    /// All that a painting depends on. Most changes of a large cluster leave it equal.
    private record Picture(
            Rectangle2D sight, Color ink, List<Rectangle2D> lanes, List<Mark> marks) {}

    private record Mark(Rectangle2D bounds, Color colour, boolean ringed, boolean faded) {}

    MarksCanvas(MapColours colours) {
        this.colours = colours;
        setMouseTransparent(true);
    }

    void clear() {
        if (painted != null) {
            getGraphicsContext2D().clearRect(0, 0, getWidth(), getHeight());
            painted = null;
        }
    }

    void paint(MapLayout layout, Camera camera, Set<String> selected, @Nullable String lifted) {
        var sight = camera.visible(getWidth(), getHeight());
        var lanes = layout.lanes().stream().map(lane -> camera.toScreen(lane.bounds())).toList();
        var marks =
                layout.places().stream()
                        .filter(place -> place.bounds().intersects(sight))
                        .map(place ->
                                new Mark(
                                        camera.toScreen(place.bounds()),
                                        colours.mark(place.card().presence().tone()),
                                        selected.contains(place.card().member()),
                                        place.card().member().equals(lifted)))
                        .toList();
        var picture = new Picture(sight, colours.text(), lanes, marks);
        if (!picture.equals(painted)) {
            clear();
            painted = picture;
            lanes.forEach(this::outline);
            marks.forEach(this::draw);
        }
    }

    private void draw(Mark mark) {
        var graphics = getGraphicsContext2D();
        var shown = mark.bounds();
        var size = Math.max(3, shown.getHeight() * 0.7);
        var x = shown.getMinX() + (shown.getWidth() - size) / 2;
        var y = shown.getMinY() + (shown.getHeight() - size) / 2;
        graphics.setGlobalAlpha(mark.faded() ? FADED : 1);
        graphics.setFill(mark.colour());
        graphics.fillOval(x, y, size, size);
        if (mark.ringed()) {
            double ring = size + 2 * SELECTION_GAP;
            graphics.setStroke(colours.accent());
            graphics.strokeOval(x - SELECTION_GAP, y - SELECTION_GAP, ring, ring);
        }
    }

    /// Outlines a lane, since the gaps between lanes can shrink to a pixel at the lowest zoom.
    /// Fills four lines, because a stroke in software visits every enclosed pixel.
    private void outline(Rectangle2D lane) {
        var graphics = getGraphicsContext2D();
        graphics.setGlobalAlpha(FADED);
        graphics.setFill(colours.text());
        graphics.fillRect(lane.getMinX(), lane.getMinY(), lane.getWidth(), 1);
        graphics.fillRect(lane.getMinX(), lane.getMaxY() - 1, lane.getWidth(), 1);
        graphics.fillRect(lane.getMinX(), lane.getMinY() + 1, 1, lane.getHeight() - 2);
        graphics.fillRect(lane.getMaxX() - 1, lane.getMinY() + 1, 1, lane.getHeight() - 2);
    }
}
