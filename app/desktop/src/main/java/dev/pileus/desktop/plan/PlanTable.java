package dev.pileus.desktop.plan;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/// The table of the plan dialog, with one row per affected object. Grows to eight rows, then
/// scrolls.
final class PlanTable {
    private static final int ROWS_SHOWN = 8;
    private static final double HEAD_HEIGHT = 34;
    private static final int SHORT_NAME = 16;
    private static final double SHORT_NAME_WIDTH = 170;

    private final TableView<PlanSheet.Row> table;
    private final Locale locale;
    private final Label nothing = new Label();
    private Map<Object, String> states = Map.of();
    private Map<Object, Tone> tones = Map.of();

    /// Sets up the table of the plan dialog.
    ///
    /// @param columns the columns for the affected entity, the action, the place, the effect
    ///   meanwhile and the reason, in this order
    PlanTable(
            TableView<PlanSheet.Row> table,
            List<TableColumn<PlanSheet.Row, PlanSheet.Row>> columns,
            Locale locale) {
        this.table = table;
        this.locale = locale;
        nothing.getStyleClass().add("quiet-text");
        table.setPlaceholder(nothing);
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        table.setSelectionModel(null);
        draw(columns.get(0), PlanSheet.Row::subject, _ -> "strong");
        draw(columns.get(1), PlanSheet.Row::action, PlanTable::tone);
        draw(columns.get(2), PlanSheet.Row::place, PlanTable::placeStyle);
        draw(columns.get(3), PlanSheet.Row::meanwhile, PlanTable::tone);
        draw(columns.get(4), this::lastText, this::lastStyle);
        columns.forEach(column -> column.setSortable(false));
        columns.forEach(column -> column.setReorderable(false));
    }

    void show(PlanSheet sheet) {
        states = Map.of();
        tones = Map.of();
        for (int i = 0; i < sheet.heads().size(); i++) {
            var column = table.getColumns().get(i);
            column.setText(sheet.heads().get(i).toUpperCase(locale));
            column.setVisible(!sheet.heads().get(i).isEmpty());
        }
        // Leaves the width that short names do not need to the actions.
        boolean narrow =
                sheet.heads().stream().skip(2).allMatch(String::isEmpty)
                        && sheet.rows().stream()
                                .allMatch(row -> row.subject().length() <= SHORT_NAME);
        table.getColumns().getFirst().setMaxWidth(narrow ? SHORT_NAME_WIDTH : Integer.MAX_VALUE);
        nothing.setText(sheet.nothing());
        table.getItems().setAll(sheet.rows());
        var rows = Math.clamp(sheet.rows().size(), 1, ROWS_SHOWN);
        var height = HEAD_HEIGHT + rows * table.getFixedCellSize();
        table.setFocusTraversable(sheet.rows().size() > ROWS_SHOWN);
        table.setMinHeight(height);
        table.setPrefHeight(height);
    }

    /// Shows each row's state in the last column, in place of the reason.
    ///
    /// @param head the new header of that column
    /// @param told the states by row key; rows without one keep their reason
    void showStates(String head, Map<Object, PlanSheet.State> told, Messages messages) {
        var words = new HashMap<Object, String>();
        told.forEach((row, state) -> words.put(row, messages.text(state.text())));
        if (!words.equals(states)) {
            states = words;
            tones = new HashMap<>();
            told.forEach((row, state) -> tones.put(row, state.tone()));
            var column = table.getColumns().getLast();
            column.setText(head.toUpperCase(locale));
            column.setVisible(true);
            table.refresh();
        }
    }

    private String lastText(PlanSheet.Row row) {
        return states.getOrDefault(row.key(), row.why());
    }

    private String lastStyle(PlanSheet.Row row) {
        var tone = tones.get(row.key());
        return tone == null ? "faint" : style(tone);
    }

    private static String tone(PlanSheet.Row row) {
        return style(row.tone());
    }

    private static String style(Tone tone) {
        return switch (tone) {
            case NEUTRAL, ACCENT, OK -> "plain";
            case CAUTION -> "caution";
            case DANGER -> "danger";
        };
    }

    private static String placeStyle(PlanSheet.Row row) {
        return row.tone() == Tone.DANGER ? "danger" : "strong";
    }

    private static void draw(
            TableColumn<PlanSheet.Row, PlanSheet.Row> column,
            Function<PlanSheet.Row, String> text,
            Function<PlanSheet.Row, String> style) {
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        column.setCellFactory(_ ->
                new TableCell<>() {
                    private final Tooltip whole = new Tooltip();

                    {
                        whole.textProperty().bind(textProperty());
                        textTruncatedProperty().subscribe(cut -> setTooltip(cut ? whole : null));
                    }

                    @Override
                    protected void updateItem(PlanSheet.@Nullable Row row, boolean empty) {
                        super.updateItem(row, empty);
                        getStyleClass().removeAll("plain", "strong", "faint", "caution", "danger");
                        if (row == null || empty) {
                            setText("");
                        } else {
                            setText(text.apply(row));
                            getStyleClass().add(style.apply(row));
                        }
                    }
                });
    }
}
