package dev.pileus.desktop.map;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/// A replication edge on the map, behind the cards.
final class EdgeLine extends Line {
    private static final PseudoClass BROKEN = PseudoClass.getPseudoClass("broken");

    private final Edge edge;

    /// @param shift the sideways offset in map units, which keeps the edges to several members of
    ///   one row from overlapping
    EdgeLine(Edge edge, double shift) {
        super(
                edge.from().centreX(),
                edge.from().centreY(),
                edge.to().centreX(),
                edge.to().centreY());
        boolean across = Math.abs(getEndX() - getStartX()) > Math.abs(getEndY() - getStartY());
        setTranslateX(across ? 0 : shift);
        setTranslateY(across ? shift : 0);
        this.edge = edge;
        getStyleClass().add("edge");
        pseudoClassStateChanged(BROKEN, !edge.alive());
        setMouseTransparent(true);
    }

    Edge edge() {
        return edge;
    }

    /// A database replication link from the leader to a voter or a stand-by.
    ///
    /// @param alive false while the replica is offline
    record Edge(MapLayout.Place from, MapLayout.Place to, boolean alive) {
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
                    edges.add(new Edge(leader.get(), place, card.answers()));
                }
            }
            return List.copyOf(edges);
        }
    }
}
