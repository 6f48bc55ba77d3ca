package dev.pileus.desktop.views;

import java.util.HashMap;
import java.util.Map;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// Fits each column to its texts, within limits, until the user resizes it; the last column takes
/// the remaining width. If the columns need more, the table scrolls instead of squeezing them.
final class ColumnFit {
    /// Pixels reserved for the vertical scroll bar, whether or not it is visible.
    private static final double SCROLL_BAR = 18;

    private static final double WIDEST = 300;

    /// Pixels that the last column keeps when space runs out; more if its header is wider.
    private static final double LEAST = 80;

    private static final double DEFAULT_WIDTH = 80;

    /// Horizontal padding of a cell in pixels, with a small margin.
    private static final double PADDING = 22;

    /// Width in pixels of one character in the monospaced font (style class `mono`), rounded up.
    private static final double MONOSPACED_LETTER = 8;

    private final TableView<?> view;
    private final Text ruler = new Text();
    private final Map<TableColumn<?, ?>, Double> needed = new HashMap<>();
    private final Map<TableColumn<?, ?>, Double> chosen = new HashMap<>();
    private boolean fitting;

    ColumnFit(TableView<?> view) {
        this.view = view;
        ruler.setFont(new Font(12.5));
    }

    /// Starts fitting the columns. Call it after all columns have been added.
    void install() {
        view.setColumnResizePolicy(TableView.UNCONSTRAINED_RESIZE_POLICY);
        view.widthProperty().addListener((_, _, _) -> fit());
        for (var column : view.getColumns()) {
            makeRoom(column, column.getText(), false, 0);
            column.visibleProperty().addListener((_, _, _) -> fit());
            column.widthProperty()
                    .addListener((_, _, width) -> resized(column, width.doubleValue()));
        }
        fit();
    }

    /// Widens a column for a text, unless the user has chosen its width.
    ///
    /// @param graphic width in pixels of the graphic before the text
    void makeRoom(TableColumn<?, ?> column, String text, boolean monospaced, double graphic) {
        double letters = monospaced ? text.length() * MONOSPACED_LETTER + PADDING : measure(text);
        double width = Math.min(WIDEST, letters + graphic);
        if (width > needed.getOrDefault(column, 0.0)) {
            needed.put(column, width);
            fit();
        }
    }

    private double measure(String text) {
        ruler.setText(text);
        return ruler.getLayoutBounds().getWidth() + PADDING;
    }

    /// Returns the column width in pixels that the user has set, or 0. Excludes the width that the
    /// last column gains by stretching.
    double chosen(TableColumn<?, ?> column) {
        return chosen.getOrDefault(column, 0.0);
    }

    void choose(TableColumn<?, ?> column, double width) {
        if (width > 0) {
            chosen.put(column, width);
        }
    }

    /// Returns a column's width as set by the user or needed by its texts, rounded up to whole
    /// pixels as the table draws it.
    private double width(TableColumn<?, ?> column) {
        double wanted = chosen.getOrDefault(column, needed.getOrDefault(column, 0.0));
        return Math.ceil(Math.max(column.getMinWidth(), wanted));
    }

    private void resized(TableColumn<?, ?> column, double width) {
        if (!fitting) {
            chosen.put(column, width);
            fit();
        }
    }

    private void fit() {
        var visible = view.getVisibleLeafColumns();
        if (fitting || visible.isEmpty()) {
            return;
        }
        fitting = true;
        double room = view.getWidth() - SCROLL_BAR;
        for (var column : visible.subList(0, visible.size() - 1)) {
            room -= resize(column, width(column));
        }
        var last = visible.getLast();
        double least =
                chosen.getOrDefault(
                        last,
                        Math.max(Math.min(LEAST, width(last)), Math.ceil(measure(last.getText()))));
        resize(last, Math.max(least, Math.floor(room)));
        fitting = false;
    }

    /// Sets a column's width and returns it. Avoids the default width, at which JavaFX auto-sizes
    /// the column, because that would be mistaken for a resize by the user.
    private static double resize(TableColumn<?, ?> column, double width) {
        column.setPrefWidth(width == DEFAULT_WIDTH ? width + 1 : width);
        return column.getPrefWidth();
    }
}
