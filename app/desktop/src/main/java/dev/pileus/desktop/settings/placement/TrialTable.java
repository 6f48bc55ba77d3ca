package dev.pileus.desktop.settings.placement;

import dev.pileus.model.settings.placement.ScriptletTrial.Row;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/// The table of a scriptlet simulation: each instance's target member with the current settings and
/// with the edited scriptlet, and the reason.
final class TrialTable extends TableView<Row> {
    private static final int ROW_HEIGHT = 30;
    private static final int HEADER_HEIGHT = 32;
    private static final int MOST_ROWS = 8;

    private final Messages messages;

    TrialTable(Messages messages) {
        this.messages = messages;
        setId("placement-table");
        getStyleClass().add("plan-table");
        setAccessibleText(messages.text("placement.table"));
        setFixedCellSize(ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        setPlaceholder(new Label(messages.text("placement.table.empty")));
        setMinHeight(USE_PREF_SIZE);
        column("instance", 160, row -> Phrase.verbatim(row.instance()), _ -> "strong");
        column("now", 190, Row::now, _ -> "plain");
        column("then", 200, Row::then, row -> row.tone().name().toLowerCase(Locale.ROOT));
        column("why", 310, Row::why, _ -> "faint");
    }

    void show(List<Row> rows) {
        if (!getItems().equals(rows)) {
            getItems().setAll(rows);
        }
        setPrefHeight(HEADER_HEIGHT + ROW_HEIGHT * Math.clamp(rows.size(), 1, MOST_ROWS));
    }

    private void column(
            String name, int width, Function<Row, Phrase> text, Function<Row, String> style) {
        var title = messages.text("placement.column." + name);
        var column = new TableColumn<Row, Row>(title.toUpperCase(messages.language().locale()));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setReorderable(false);
        if (!name.equals("instance")) {
            // A list of members or a reason has any length; the tooltip shows all of it.
            column.getStyleClass().add("excerpt");
        }
        column.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
        column.setCellFactory(_ -> new TextCell(text.andThen(messages::text), style));
        getColumns().add(column);
    }

    private static final class TextCell extends TableCell<Row, Row> {
        private final Function<Row, String> text;
        private final Function<Row, String> style;
        private String styleClass = "";

        TextCell(Function<Row, String> text, Function<Row, String> style) {
            this.text = text;
            this.style = style;
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            getStyleClass().remove(styleClass);
            setText(row == null ? null : text.apply(row));
            setTooltip(row == null ? null : new Tooltip(getText()));
            if (row != null) {
                styleClass = style.apply(row);
                getStyleClass().add(styleClass);
            }
        }
    }
}
