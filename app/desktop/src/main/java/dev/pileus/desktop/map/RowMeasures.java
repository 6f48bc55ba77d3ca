package dev.pileus.desktop.map;

/// The measures of a card that lists its instances in rows, in map units.
///
/// @param rows the most rows that fit; 0 if the card shows dots instead
/// @param tight whether the lines stand closer, to save height
record RowMeasures(int rows, boolean tight) {
    static final RowMeasures NONE = new RowMeasures(0, false);

    /// The height that the card needs for its dots at a lower zoom.
    private static final double LEAST_HEIGHT = 144;

    boolean isShown() {
        return rows > 0;
    }

    /// Returns the height of the heading and the figures.
    double head() {
        return tight ? 88 : 124;
    }

    /// Returns the distance from one row to the next.
    double pitch() {
        return tight ? 24 : 32;
    }

    /// Returns the space above the first row and below the last.
    double padding() {
        return tight ? 5 : 10;
    }

    /// Returns the height of a card with this many instances.
    double height(int lines) {
        return Math.max(
                LEAST_HEIGHT, head() + 2 * padding() + Math.clamp(lines, 1, rows) * pitch());
    }
}
