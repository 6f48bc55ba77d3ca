package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapLayout.Viewport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import javafx.geometry.Rectangle2D;

/// Arranges cards that list their instances, each as tall as its rows, with the tops of all lanes
/// in line. Falls back to the even grid of cards with dots where the rows would not be readable.
///
/// @param grid gives the columns
/// @param lines the instances of the fullest card in each row of cards
record ListingGrid(CardGrid grid, double zoom, RowMeasures listing, List<Integer> lines) {
    private static final int MOST_CARDS = 48;
    private static final int MOST_ROWS = 40;

    /// A list is worth its room only if it is complete or has this many rows.
    private static final int FEWEST_ROWS = 8;

    /// The least width of a card that is alone in its lane's row, as beside the inspector.
    private static final double NARROW_WIDTH = 250;

    private static final double LEAST_WIDTH = 330;
    private static final double USUAL_WIDTH = 412;
    private static final double MOST_WIDTH = 620;
    private static final double TOP = 50;
    private static final double BOTTOM = 12;

    /// The zoom in percent down to which a complete list is preferred to a cut one, and down to
    /// which a list is preferred to dots.
    private static final int COMPLETE_FROM = 90;

    private static final int CUT_FROM = 73;

    /// Returns the arrangement with the largest readable lists, or else that with dots.
    ///
    /// @param sizes the number of cards in each lane, including expected members
    static ListingGrid of(
            List<List<CardContent>> lanes,
            List<Integer> sizes,
            Viewport view,
            ToIntFunction<CardContent> lines) {
        IntSupplier longest =
                () -> lanes.stream().flatMap(List::stream).mapToInt(lines).max().orElse(0);
        int cards = sizes.stream().mapToInt(Integer::intValue).sum();
        var found = Optional.<ListingGrid>empty();
        if (cards > 0 && cards <= MOST_CARDS) {
            var counts =
                    lanes.stream().map(lane -> lane.stream().mapToInt(lines).toArray()).toList();
            int all = Math.clamp(longest.getAsInt(), 1, MOST_ROWS);
            found =
                    largest(counts, sizes, view, all, COMPLETE_FROM)
                            .or(() ->
                                    largest(
                                            counts,
                                            sizes,
                                            view,
                                            Math.min(all, FEWEST_ROWS),
                                            CUT_FROM))
                            .map(fit -> fit.grown(all, view));
        }
        return found.orElseGet(() -> {
            var even = CardGrid.filling(sizes, view, longest);
            return new ListingGrid(even, even.zoom(view), RowMeasures.NONE, List.of());
        });
    }

    private static Optional<ListingGrid> largest(
            List<int[]> counts, List<Integer> sizes, Viewport view, int rows, int leastPercent) {
        int fullest = sizes.stream().reduce(1, Math::max);
        for (int percent = (int) (100 * Camera.MOST_FITTED); percent >= leastPercent; percent--) {
            double zoom = percent / 100.0;
            for (boolean tight : percent > 100 ? List.of(false) : List.of(false, true)) {
                for (int columns = 1; columns <= fullest; columns++) {
                    var bare = new CardGrid(sizes, columns, 0, 0);
                    double width = Math.floor((view.width() / zoom - bare.width()) / bare.across());
                    double least = columns == 1 ? NARROW_WIDTH : LEAST_WIDTH;
                    if (width < (percent > 100 ? USUAL_WIDTH : least)) {
                        break;
                    }
                    var grid = new CardGrid(sizes, columns, Math.min(width, MOST_WIDTH), 0);
                    var fit =
                            new ListingGrid(
                                    grid, zoom, new RowMeasures(rows, tight), lines(counts, grid));
                    if (fit.fits(view)) {
                        return Optional.of(fit);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static List<Integer> lines(List<int[]> counts, CardGrid grid) {
        var lines = new ArrayList<>(Collections.nCopies(grid.rows(), 0));
        for (var lane : counts) {
            for (int i = 0; i < lane.length; i++) {
                int row = i / grid.columns();
                lines.set(row, Math.max(lines.get(row), lane[i]));
            }
        }
        return lines;
    }

    private ListingGrid grown(int most, Viewport view) {
        var more =
                new ListingGrid(
                        grid, zoom, new RowMeasures(listing.rows() + 1, listing.tight()), lines);
        return listing.rows() < most && more.fits(view) ? more.grown(most, view) : this;
    }

    private boolean fits(Viewport view) {
        return top(lines.size()) - MapLayout.CARD_GAP + BOTTOM <= view.height() / zoom;
    }

    private double top(int row) {
        return TOP
                + lines.stream()
                        .limit(row)
                        .mapToDouble(count -> listing.height(count) + MapLayout.CARD_GAP)
                        .sum();
    }

    /// Returns the bounds of a card in the lane that begins at `laneX`.
    Rectangle2D slot(int index, double laneX, IntSupplier instances) {
        var even = grid.slot(index, laneX);
        return listing.isShown()
                ? new Rectangle2D(
                        even.getMinX(),
                        top(index / grid.columns()),
                        even.getWidth(),
                        listing.height(instances.getAsInt()))
                : even;
    }
}
