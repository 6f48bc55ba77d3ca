package dev.pileus.desktop.map;

import dev.pileus.desktop.map.EdgeLine.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The layer of the map with the replication edges.
final class EdgeLayer extends Pane {
    private final List<EdgeLine> lines = new ArrayList<>();
    private List<Edge> edges = List.of();

    void show(MapLayout layout) {
        lines.clear();
        boolean inLanes = !layout.lanes().isEmpty();
        EdgeRoutes.of(layout)
                .forEach((edge, corners) -> lines.add(new EdgeLine(edge, corners, inLanes)));
        edges = lines.stream().map(EdgeLine::edge).toList();
        // Draws the longest first, so that no line crosses the dot of a nearer card.
        lines.sort(Comparator.comparingDouble(line -> -line.getLayoutBounds().getHeight()));
        getChildren().setAll(lines);
    }

    /// Hides the edges of the dragged member, which would show through its faded card.
    void hideOf(@Nullable String lifted) {
        lines.forEach(line -> line.setVisible(!line.edge().joins(lifted)));
    }

    List<Edge> edges() {
        return edges;
    }
}
