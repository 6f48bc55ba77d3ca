package dev.pileus.desktop.map;

import dev.pileus.desktop.map.EdgeLine.Edge;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The layer of the map with the replication edges.
final class EdgeLayer extends Pane {
    private final List<EdgeLine> lines = new ArrayList<>();

    void show(MapLayout layout) {
        lines.clear();
        EdgeRoutes.of(Edge.of(layout))
                .forEach((edge, corners) -> lines.add(new EdgeLine(edge, corners)));
        getChildren().setAll(lines);
    }

    /// Hides the edges of the dragged member, which would show through its faded card.
    void hideOf(@Nullable String lifted) {
        lines.forEach(line -> line.setVisible(!line.edge().joins(lifted)));
    }

    List<Edge> edges() {
        return lines.stream().map(EdgeLine::edge).toList();
    }
}
