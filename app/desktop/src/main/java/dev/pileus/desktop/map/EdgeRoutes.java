package dev.pileus.desktop.map;

import dev.pileus.desktop.map.EdgeLine.Edge;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

/// Routes the replication edges. In lanes they share one horizontal trunk in a gap beside the
/// leader's row, with a vertical branch to each card, so that no line runs along the side of a
/// card. In the Raft view each edge has its own line.
final class EdgeRoutes {
    /// The distance of the trunk from the cards below it, which clears the lanes' headings.
    private static final double RISE = 12;

    /// The maximum distance between the start points of two replication edges on the leader's card.
    private static final double START_GAP = 14;

    private EdgeRoutes() {}

    /// Returns the corners of each edge, from the leader to the replica.
    static Map<Edge, List<Point2D>> of(MapLayout layout) {
        var edges = Edge.of(layout);
        var routes = new LinkedHashMap<Edge, List<Point2D>>();
        if (!layout.lanes().isEmpty()) {
            edges.forEach(edge -> routes.put(edge, branch(edge, trunk(layout, edges))));
            return routes;
        }
        edges.forEach(edge -> routes.put(edge, straight(edge)));
        var bundles =
                edges.stream()
                        .filter(edge -> straight(edge).isEmpty())
                        .sorted(nested())
                        .collect(Collectors.partitioningBy(edge -> across(edge) > 0));
        for (var bundle : bundles.values()) {
            for (int i = 0; i < bundle.size(); i++) {
                routes.put(bundle.get(i), below(bundle.get(i), i, bundle.size()));
            }
        }
        return routes;
    }

    /// Returns the height of the trunk. Only cards that list their instances leave room for it
    /// above the first row.
    private static double trunk(MapLayout layout, List<Edge> edges) {
        var leader = edges.getFirst().from().bounds();
        if (edges.stream().noneMatch(EdgeRoutes::descends)
                && (layout.isListing() || edges.stream().anyMatch(edge -> drop(edge) < 0))) {
            return leader.getMinY() - RISE;
        }
        double bottom =
                layout.places().stream()
                        .map(MapLayout.Place::bounds)
                        .filter(card -> card.getMinY() == leader.getMinY())
                        .mapToDouble(Rectangle2D::getMaxY)
                        .reduce(0, Math::max);
        return bottom + MapLayout.CARD_GAP / 2;
    }

    /// Returns the corners of an edge in lanes. To a distant row it passes behind other cards.
    private static List<Point2D> branch(Edge edge, double trunk) {
        return List.of(
                facing(edge.from(), trunk),
                new Point2D(edge.from().centreX(), trunk),
                new Point2D(edge.to().centreX(), trunk),
                facing(edge.to(), trunk));
    }

    private static Point2D facing(MapLayout.Place place, double trunk) {
        var card = place.bounds();
        return new Point2D(place.centreX(), Math.clamp(trunk, card.getMinY(), card.getMaxY()));
    }

    /// Orders the edges that turn the same way, so that they do not cross: first those to the
    /// voters, from near to far, then those to the stand-bys, from far to near.
    private static Comparator<Edge> nested() {
        return Comparator.comparing(EdgeRoutes::descends)
                .thenComparingDouble(edge -> Math.abs(across(edge)) * (descends(edge) ? -1 : 1));
    }

    /// Returns the end points of a straight edge between adjacent cards; empty if another card may
    /// lie between them.
    private static List<Point2D> straight(Edge edge) {
        var from = edge.from().bounds();
        var to = edge.to().bounds();
        if (!descends(edge) && Math.abs(across(edge)) < 2 * from.getWidth()) {
            var y = edge.from().centreY();
            return across(edge) > 0
                    ? List.of(new Point2D(from.getMaxX(), y), new Point2D(to.getMinX(), y))
                    : List.of(new Point2D(from.getMinX(), y), new Point2D(to.getMaxX(), y));
        }
        if (descends(edge) && Math.abs(across(edge)) < 1) {
            var x = edge.from().centreX();
            return List.of(new Point2D(x, from.getMaxY()), new Point2D(x, to.getMinY()));
        }
        return List.of();
    }

    /// Returns the corners of an edge through the gap below the voters.
    ///
    /// @param track the edge's position among the `tracks` edges that turn the same way
    private static List<Point2D> below(Edge edge, int track, int tracks) {
        var from = edge.from().bounds();
        var startGap = Math.min(START_GAP, (from.getWidth() / 2 - START_GAP) / tracks);
        var x = edge.from().centreX() + (across(edge) > 0 ? 1 : -1) * (tracks - track) * startGap;
        var y = from.getMaxY() + (track + 1.0) / (tracks + 1) * MapLayout.CARD_GAP;
        return List.of(
                new Point2D(x, from.getMaxY()),
                new Point2D(x, y),
                new Point2D(edge.to().centreX(), y),
                facing(edge.to(), y));
    }

    private static boolean descends(Edge edge) {
        return drop(edge) > 0;
    }

    private static double drop(Edge edge) {
        return edge.to().bounds().getMinY() - edge.from().bounds().getMinY();
    }

    private static double across(Edge edge) {
        return edge.to().centreX() - edge.from().centreX();
    }
}
