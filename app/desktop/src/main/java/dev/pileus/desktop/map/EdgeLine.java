package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Shape;
import org.jspecify.annotations.Nullable;

/// A replication edge on the map. In the Raft view its line shows the replica's role and state. In
/// lanes, where edges share their lines, only a dot at the replica does.
final class EdgeLine extends Group {
    static final PseudoClass STANDBY = PseudoClass.getPseudoClass("standby");
    static final PseudoClass BROKEN = PseudoClass.getPseudoClass("broken");
    private static final PseudoClass DOUBTFUL = PseudoClass.getPseudoClass("doubtful");

    private static final double DOT = 3;

    private final Edge edge;

    EdgeLine(Edge edge, List<Point2D> corners, boolean inLanes) {
        this.edge = edge;
        var line = new Polyline();
        corners.forEach(corner -> line.getPoints().addAll(corner.getX(), corner.getY()));
        if (inLanes) {
            getChildren().addAll(Widgets.styled(line, "trunk"), marked(dot(corners), "edge-dot"));
        } else {
            getChildren().add(marked(line, "edge"));
        }
        setMouseTransparent(true);
    }

    private static Circle dot(List<Point2D> corners) {
        var end = corners.getLast();
        var outwards = corners.get(corners.size() - 2).subtract(end).normalize();
        var centre = end.add(outwards.multiply(DOT + 1));
        return new Circle(centre.getX(), centre.getY(), DOT);
    }

    private Shape marked(Shape shape, String styleClass) {
        var replica = edge.to().card();
        shape.pseudoClassStateChanged(STANDBY, replica.isStandby());
        shape.pseudoClassStateChanged(
                DOUBTFUL, !replica.answers() || edge.from().card().isDoubtfulLeader());
        shape.pseudoClassStateChanged(BROKEN, replica.isSilent());
        return Widgets.styled(shape, styleClass);
    }

    Edge edge() {
        return edge;
    }

    /// A database replication link from the leader to a voter or a stand-by.
    record Edge(MapLayout.Place from, MapLayout.Place to) {
        /// Returns whether the edge begins or ends at a member; false for null.
        boolean joins(@Nullable String member) {
            return from.card().member().equals(member) || to.card().member().equals(member);
        }

        /// Returns one edge for each replica on the map; none if there is no leader on the map.
        static List<Edge> of(MapLayout layout) {
            var first = new LinkedHashMap<String, MapLayout.Place>();
            layout.places().forEach(place -> first.putIfAbsent(place.card().member(), place));
            var leader =
                    first.values().stream().filter(place -> place.card().isLeader()).findFirst();
            if (leader.isEmpty()) {
                return List.of();
            }
            var edges = new ArrayList<Edge>();
            for (var place : first.values()) {
                var card = place.card();
                if (card.holdsDatabase() && !card.isLeader()) {
                    edges.add(new Edge(leader.get(), place));
                }
            }
            return List.copyOf(edges);
        }
    }
}
