package dev.pileus.desktop.map;

import dev.pileus.desktop.map.EdgeLine.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.Point2D;

/// Routes the replication edges through the gaps between cards. Relies on the cards of all lanes
/// standing in common rows, so that the gap below a row is free across the whole map, and on the
/// gap to the left of a card being free in every row.
final class EdgeRoutes {

    /// The maximum distance between the start points of two replication edges on the leader's card.
    private static final double START_GAP = 14;

    private EdgeRoutes() {}

    /// A group of replication edges that leave the leader's card on the same side (top or bottom)
    /// and turn the same way.
    private record Bundle(boolean above, boolean toRight) {
        static Bundle of(Edge edge) {
            return new Bundle(rows(edge) < 0, across(edge) > 0);
        }
    }

    /// Returns the corners of each edge, from the leader to the replica.
    static Map<Edge, List<Point2D>> of(List<Edge> edges) {
        var routes = new LinkedHashMap<Edge, List<Point2D>>();
        if (edges.stream().anyMatch(edge -> edge.from().listing().isShown())) {
            edges.forEach(edge -> routes.put(edge, overhead(edge)));
            return routes;
        }
        edges.forEach(edge -> routes.put(edge, straight(edge)));
        edges.stream()
                .filter(edge -> straight(edge).isEmpty())
                .collect(Collectors.groupingBy(Bundle::of))
                .forEach((bundle, bundled) -> {
                    var sorted = bundled.stream().sorted(nested()).toList();
                    for (int i = 0; i < sorted.size(); i++) {
                        routes.put(sorted.get(i), around(sorted.get(i), bundle, i, sorted.size()));
                    }
                });
        return routes;
    }

    /// Returns the corners of an edge between cards of different heights, which only have their
    /// tops in line. Edges that look alike share a track above the cards.
    private static List<Point2D> overhead(Edge edge) {
        var from = edge.from().bounds();
        var to = edge.to().bounds();
        var replica = edge.to().card();
        int track = !replica.answers() ? 1 : replica.isStandby() ? -1 : 0;
        double rise = 11 + 5 * track;
        double x = edge.from().centreX() + START_GAP * track;
        var corners = new ArrayList<Point2D>();
        corners.add(new Point2D(x, from.getMinY()));
        corners.add(new Point2D(x, from.getMinY() - rise));
        if (from.getMinY() != to.getMinY()) {
            double gutter = to.getMinX() - MapLayout.COLUMN_GAP / 2 - 3 * track;
            corners.add(new Point2D(gutter, from.getMinY() - rise));
            corners.add(new Point2D(gutter, to.getMinY() - rise));
        }
        corners.add(new Point2D(edge.to().centreX(), to.getMinY() - rise));
        corners.add(new Point2D(edge.to().centreX(), to.getMinY()));
        return corners;
    }

    /// Orders the replication edges that leave the leader's card on the same side and turn the same
    /// way, so that they do not cross: first those to the leader's own row, from near to far, then
    /// the others from far to near.
    private static Comparator<Edge> nested() {
        return Comparator.comparing((Edge edge) -> rows(edge) != 0)
                .thenComparingDouble(edge -> Math.abs(across(edge)) * (rows(edge) == 0 ? 1 : -1));
    }

    /// Returns the end points of a straight edge between adjacent cards; empty if another card may
    /// lie between them.
    private static List<Point2D> straight(Edge edge) {
        var from = edge.from().bounds();
        var to = edge.to().bounds();
        if (rows(edge) == 0 && Math.abs(across(edge)) < 2 * from.getWidth()) {
            var y = edge.from().centreY();
            return across(edge) > 0
                    ? List.of(new Point2D(from.getMaxX(), y), new Point2D(to.getMinX(), y))
                    : List.of(new Point2D(from.getMinX(), y), new Point2D(to.getMaxX(), y));
        }
        if (Math.abs(rows(edge)) == 1 && Math.abs(across(edge)) < 1) {
            var x = edge.from().centreX();
            return rows(edge) > 0
                    ? List.of(new Point2D(x, from.getMaxY()), new Point2D(x, to.getMinY()))
                    : List.of(new Point2D(x, from.getMinY()), new Point2D(x, to.getMaxY()));
        }
        return List.of();
    }

    /// Returns the corners of a replication edge that is routed through the gaps around other
    /// cards.
    ///
    /// @param track the edge's position among the `tracks` edges of its bundle
    private static List<Point2D> around(Edge edge, Bundle bundle, int track, int tracks) {
        var from = edge.from().bounds();
        var to = edge.to().bounds();
        double share = (track + 1.0) / (tracks + 1);
        var startGap = Math.min(START_GAP, (from.getWidth() / 2 - START_GAP) / tracks);
        var x = edge.from().centreX() + (bundle.toRight() ? 1 : -1) * (tracks - track) * startGap;
        var side = bundle.above() ? from.getMinY() : from.getMaxY();
        var y = side + (bundle.above() ? -1 : 1) * share * MapLayout.CARD_GAP;
        var corners = new ArrayList<>(List.of(new Point2D(x, side), new Point2D(x, y)));
        if (Math.abs(rows(edge)) <= 1) {
            var end = rows(edge) > 0 ? to.getMinY() : to.getMaxY();
            corners.add(new Point2D(edge.to().centreX(), y));
            corners.add(new Point2D(edge.to().centreX(), end));
        } else {
            var gutter = to.getMinX() - share * MapLayout.COLUMN_GAP;
            var end = edge.to().centreY() + START_GAP;
            corners.add(new Point2D(gutter, y));
            corners.add(new Point2D(gutter, end));
            corners.add(new Point2D(to.getMinX(), end));
        }
        return corners;
    }

    /// Returns how many rows the replica stands below the leader; negative above it.
    private static long rows(Edge edge) {
        var row = edge.from().bounds().getHeight() + MapLayout.CARD_GAP;
        return Math.round((edge.to().centreY() - edge.from().centreY()) / row);
    }

    private static double across(Edge edge) {
        return edge.to().centreX() - edge.from().centreX();
    }
}
