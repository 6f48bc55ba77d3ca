package dev.pileus.desktop.views;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.model.text.Messages;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Draws a [Column] in a table with rows of type `R`, and asks for the width that its texts need.
final class ValueColumn<R, T> extends TableColumn<R, T> {
    /// The number of rows whose texts are measured to choose a column's width.
    private static final int MEASURED = 100;

    /// Extra width in pixels for a cell with a status dot: the dot and the gap after it.
    private static final double DOT = 20;

    private final Column<T> column;
    private final Messages messages;
    private final ColumnFit fit;

    ValueColumn(Column<T> column, Messages messages, ColumnFit fit) {
        super(messages.text(column.titleKey()).toUpperCase(messages.language().locale()));
        this.column = column;
        this.messages = messages;
        this.fit = fit;
        setId(column.id());
        setMinWidth(60);
        setCellFactory(_ -> new ValueCell<>(column, messages, this::widen));
        setComparator(column.comparator(messages));
    }

    /// Widens the column for the first of these values.
    void makeRoom(Stream<T> values) {
        values.limit(MEASURED)
                .map(value -> messages.text(column.text().apply(value)))
                .max(Comparator.comparingInt(String::length))
                .ifPresent(this::widen);
    }

    private void widen(String text) {
        var plain = column.id().equals("name") ? TextRuler.Style.BOLD : TextRuler.Style.PLAIN;
        fit.makeRoom(
                this,
                text,
                column.manner().code() ? TextRuler.Style.CODE : plain,
                column.manner().dot().isPresent() ? DOT : 0);
    }

    /// Shows a column's text for one row, with a dot if the column has one. A truncated text asks
    /// for a wider column, and is shown in full in a tooltip.
    private static final class ValueCell<R, T> extends TableCell<R, T> {
        private final Column<T> column;
        private final Messages messages;
        private final Region dot = new Region();
        private final Consumer<String> widen;
        private @Nullable Tooltip whole;

        ValueCell(Column<T> column, Messages messages, Consumer<String> widen) {
            this.widen = widen;
            this.column = column;
            this.messages = messages;
            dot.getStyleClass().add("dot");
            dot.setVisible(false);
            column.manner().dot().ifPresent(_ -> setGraphic(dot));
            textTruncatedProperty().subscribe(cut -> setTooltip(cut ? whole() : null));
            getStyleClass().add("column-" + column.id());
            if (column.manner().measured()) {
                getStyleClass().add("figure");
            }
            if (column.manner().code()) {
                getStyleClass().add("mono");
            }
            if (ColumnFit.isFreeText(column.id())) {
                getStyleClass().add("excerpt");
            }
        }

        @Override
        protected void layoutChildren() {
            super.layoutChildren();
            var text = getText();
            if (text != null && isTextTruncated()) {
                FxThread.later(() -> widen.accept(text));
            }
        }

        /// Returns the tooltip with the cell's full text. It is created lazily, since each tooltip
        /// is a window with its own scene.
        private Tooltip whole() {
            if (whole == null) {
                whole = new Tooltip();
                whole.textProperty().bind(textProperty());
            }
            return whole;
        }

        @Override
        protected void updateItem(@Nullable T value, boolean empty) {
            super.updateItem(value, empty);
            dot.setVisible(value != null); // if it were removed, it would have to be styled again
            setText(value == null ? null : messages.text(column.text().apply(value)));
            if (value != null) {
                column.manner()
                        .dot()
                        .ifPresent(tone -> ScrollingSkin.paint(dot, tone.apply(value)));
            }
        }
    }
}
