package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapLayout.Viewport;
import java.util.List;
import java.util.function.IntSupplier;
import javafx.geometry.Rectangle2D;

/// The number of columns and the size of the cards with which the lanes fill a viewport.
///
/// @param lanes the number of cards in each lane
/// @param columns the number of card columns in the fullest lane
record CardGrid(List<Integer> lanes, int columns, double cardWidth, double cardHeight) {
    static final double LANE_GAP = 12;
    private static final double LANE_PADDING = 12;
    private static final double LANE_HEADER = 40;

    /// The width to which cards are narrowed if the map then keeps its full detail.
    private static final double NARROW_CARD = 190;

    /// The largest factor by which a card is widened or heightened.
    private static final double MOST_STRETCH = 2;

    /// The previous number of columns is kept while it allows this share of the best zoom.
    private static final double STEADY = 0.85;

    /// Returns the grid that shows the cards largest. At full detail they also take the spare
    /// width, and the height that the names of their instances need.
    ///
    /// @param longest counts the instances of the fullest card
    static CardGrid filling(List<Integer> lanes, Viewport view, IntSupplier longest) {
        var usual = best(lanes, view);
        var grid =
                usual.isDetailed(view)
                        ? usual
                        : new CardGrid(lanes, usual.columns, NARROW_CARD, usual.cardHeight);
        return !lanes.isEmpty() && grid.isDetailed(view)
                ? grid.stretched(view, longest.getAsInt())
                : usual;
    }

    /// Keeps the previous number of columns unless that costs much of the zoom, so that cards do
    /// not change rows when the viewport changes a little.
    private static CardGrid best(List<Integer> lanes, Viewport view) {
        var best = new CardGrid(lanes, 1, MapLayout.CARD_WIDTH, MapLayout.CARD_HEIGHT);
        int most = best.fullest();
        for (int columns = 2; columns <= most; columns++) {
            var next = best.withColumns(columns);
            if (next.scale(view) > best.scale(view)) {
                best = next;
            }
        }
        var before = best.withColumns(Math.clamp(view.columns(), 1, most));
        boolean steady = view.columns() > 0 && before.scale(view) >= STEADY * best.scale(view);
        return steady ? before : best;
    }

    /// Returns the zoom at which the lanes fit the viewport.
    double zoom(Viewport view) {
        return Math.min(Camera.MOST_FITTED, scale(view));
    }

    double width() {
        return lanes.stream().mapToDouble(this::laneWidth).sum()
                + Math.max(0, lanes.size() - 1) * LANE_GAP;
    }

    /// Returns the number of card columns in all lanes together.
    int across() {
        return lanes.stream().mapToInt(cards -> Math.clamp(cards, 1, columns)).sum();
    }

    double laneWidth(int cards) {
        return 2 * LANE_PADDING
                + Math.clamp(cards, 1, columns) * (cardWidth + MapLayout.COLUMN_GAP)
                - MapLayout.COLUMN_GAP;
    }

    /// Returns the bounds of a card in the lane that begins at `laneX`.
    Rectangle2D slot(int index, double laneX) {
        return new Rectangle2D(
                laneX + LANE_PADDING + (index % columns) * (cardWidth + MapLayout.COLUMN_GAP),
                LANE_HEADER + Math.floorDiv(index, columns) * (cardHeight + MapLayout.CARD_GAP),
                cardWidth,
                cardHeight);
    }

    private CardGrid withColumns(int count) {
        return new CardGrid(lanes, count, cardWidth, cardHeight);
    }

    private CardGrid stretched(Viewport view, int instances) {
        double wanted = Math.ceil(InstanceDots.heightFor(instances)) - MemberCard.DOTS_HEIGHT;
        double spare = (view.height() / zoom(view) - height()) / rows();
        return new CardGrid(
                lanes,
                columns,
                stretch(cardWidth, (view.width() / zoom(view) - width()) / across()),
                stretch(cardHeight, Math.min(wanted, spare)));
    }

    private static double stretch(double length, double spare) {
        return Math.clamp(Math.floor(length + spare), length, MOST_STRETCH * length);
    }

    private boolean isDetailed(Viewport view) {
        return Detail.at(zoom(view)) == Detail.FULL;
    }

    private double scale(Viewport view) {
        return Math.min(view.width() / width(), view.height() / height());
    }

    private double height() {
        return LANE_HEADER + rows() * (cardHeight + MapLayout.CARD_GAP);
    }

    int rows() {
        return Math.ceilDiv(fullest(), columns);
    }

    private int fullest() {
        return lanes.stream().reduce(1, Math::max);
    }
}
