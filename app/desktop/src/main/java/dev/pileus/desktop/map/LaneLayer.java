package dev.pileus.desktop.map;

import java.util.HashMap;
import java.util.stream.Stream;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The layer of the map with the frames of its lanes.
final class LaneLayer extends Pane {
    /// Draws the lanes of a layout, and keeps the frames of those that were there before.
    void show(MapLayout layout, CardTexts texts, CardFacts facts) {
        var known = new HashMap<String, LaneFrame>();
        frames().forEach(frame -> known.put(frame.name(), frame));
        double height = layout.frameHeight();
        var frames =
                layout.lanes().stream()
                        .map(lane -> {
                            var frame = known.computeIfAbsent(lane.name(), LaneFrame::new);
                            frame.show(lane, height, texts, facts);
                            return frame;
                        })
                        .toList();
        if (!frames.equals(getChildren())) {
            getChildren().setAll(frames);
        }
    }

    void zoomTo(double zoom) {
        frames().forEach(frame -> frame.zoomTo(zoom));
    }

    void mark(@Nullable String lane, String sentence) {
        frames().forEach(frame -> frame.mark(frame.name().equals(lane), sentence));
    }

    private Stream<LaneFrame> frames() {
        return getChildren().stream().map(LaneFrame.class::cast);
    }
}
