package dev.pileus.desktop.views;

import dev.pileus.desktop.theme.TextRuler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/// Fits each column to its texts until the user resizes it; the last column takes the remaining
/// width. When space runs out, free text is shortened, then dispensable columns are hidden, and
/// only then does the table scroll.
final class ColumnFit {
    /// Pixels reserved for the vertical scroll bar, whether or not it is visible.
    private static final double SCROLL_BAR = 18;

    /// Pixels that a column other than the first keeps at most when space runs out.
    private static final double WIDEST = 380;

    /// Pixels that a column of free text keeps when space runs out.
    private static final double EXCERPT = 160;

    private static final double DEFAULT_WIDTH = 80;

    /// Horizontal padding of a cell in pixels, with a small margin.
    private static final double PADDING = 20;

    /// Pixels that a header needs besides its padding, mainly for the arrow of the sort order.
    private static final double ARROW = 16;

    /// The ID of the column that gets spare width before the others.
    private static final String RESULT = "test";

    private static final Set<String> FREE_TEXT =
            Set.of("message", "description", "error", "consistency", RESULT);

    private final TableView<?> view;
    private final TextRuler ruler;
    private final List<String> dispensable;
    private final Map<TableColumn<?, ?>, Double> needed = new HashMap<>();
    private final Map<TableColumn<?, ?>, Double> chosen = new HashMap<>();

    /// The columns that are hidden only for lack of space or of content.
    private final Set<TableColumn<?, ?>> displaced = new HashSet<>();

    private final Set<TableColumn<?, ?>> blank = new HashSet<>();
    private boolean fitting;

    /// Creates the fitting of a table.
    ///
    /// @param dispensable the IDs of the columns that may be hidden, in that order
    ColumnFit(TableView<?> view, TextRuler ruler, List<String> dispensable) {
        this.view = view;
        this.ruler = ruler;
        this.dispensable = List.copyOf(dispensable);
    }

    /// Returns whether a column holds text of any length, of which the beginning may suffice.
    static boolean isFreeText(String column) {
        return FREE_TEXT.contains(column);
    }

    /// Starts fitting the columns. Call it after all columns have been added.
    void install() {
        view.setColumnResizePolicy(TableView.UNCONSTRAINED_RESIZE_POLICY);
        view.widthProperty().addListener((_, _, _) -> fit());
        for (var column : view.getColumns()) {
            makeRoom(column, column.getText(), TextRuler.Style.HEADING, ARROW);
            column.visibleProperty().addListener((_, _, _) -> toggled(column));
            column.widthProperty()
                    .addListener((_, _, width) -> resized(column, width.doubleValue()));
        }
        fit();
    }

    /// Widens a column for a text, unless the user has chosen its width.
    ///
    /// @param graphic width in pixels of the graphic beside the text
    void makeRoom(TableColumn<?, ?> column, String text, TextRuler.Style style, double graphic) {
        double width = ruler.width(text, style) + PADDING + graphic;
        if (width > needed.getOrDefault(column, 0.0)) {
            needed.put(column, width);
            fit();
        }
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

    /// Hides a dispensable column while it has no content, unless the user has asked for it.
    void setBlank(TableColumn<?, ?> column, boolean isBlank) {
        if (isBlank ? blank.add(column) : blank.remove(column)) {
            fit();
        }
    }

    /// Returns whether a column is shown, or would be in a wider table.
    boolean isWanted(TableColumn<?, ?> column) {
        return column.isVisible() || displaced.contains(column);
    }

    /// Returns a column's width as set by the user or needed by its texts, rounded up to whole
    /// pixels as the table draws it.
    private double width(TableColumn<?, ?> column) {
        double wanted = chosen.getOrDefault(column, needed.getOrDefault(column, 0.0));
        return Math.ceil(Math.max(column.getMinWidth(), wanted));
    }

    private double least(TableColumn<?, ?> column) {
        return chosen.containsKey(column) || column.equals(view.getColumns().getFirst())
                ? width(column)
                : Math.min(width(column), isFreeText(column.getId()) ? EXCERPT : WIDEST);
    }

    private void resized(TableColumn<?, ?> column, double width) {
        if (!fitting) {
            chosen.put(column, width);
            fit();
        }
    }

    /// Fixes the width of a dispensable column that the user shows, so that it is not hidden again.
    private void toggled(TableColumn<?, ?> column) {
        if (!fitting && column.isVisible() && dispensable.contains(column.getId())) {
            chosen.put(column, least(column));
        }
        fit();
    }

    private void fit() {
        if (fitting) {
            return;
        }
        fitting = true;
        double spare = Math.max(0, displace());
        var visible = view.getVisibleLeafColumns();
        var resultFirst = new ArrayList<>(visible);
        resultFirst
                .subList(0, Math.max(0, visible.size() - 1))
                .sort(Comparator.comparing(column -> !RESULT.equals(column.getId())));
        for (var column : resultFirst) {
            double more =
                    column.equals(visible.getLast())
                            ? spare
                            : Math.min(spare, width(column) - least(column));
            resize(column, least(column) + more);
            spare -= more;
        }
        fitting = false;
    }

    /// Hides as many dispensable columns as needed, and returns the pixels that are then to spare.
    private double displace() {
        var wanted = view.getColumns().stream().filter(this::isWanted).toList();
        double spare =
                Math.floor(view.getWidth())
                        - SCROLL_BAR
                        - wanted.stream().mapToDouble(this::least).sum();
        var candidates =
                wanted.stream()
                        .filter(column -> dispensable.contains(column.getId()))
                        .filter(column ->
                                !chosen.containsKey(column)
                                        && !view.getSortOrder().contains(column))
                        .sorted(
                                Comparator.comparingInt(column ->
                                        blank.contains(column)
                                                ? -1
                                                : dispensable.indexOf(column.getId())))
                        .toList();
        displaced.clear();
        for (var column : candidates) {
            if (blank.contains(column) || (spare < 0 && view.getWidth() > 0)) {
                displaced.add(column);
                spare += least(column);
            }
        }
        wanted.forEach(column -> column.setVisible(!displaced.contains(column)));
        return spare;
    }

    /// Sets a column's width. Avoids the default width, at which JavaFX auto-sizes the column,
    /// because that would be mistaken for a resize by the user.
    private static void resize(TableColumn<?, ?> column, double width) {
        column.setPrefWidth(width == DEFAULT_WIDTH ? width - 1 : width);
    }
}
