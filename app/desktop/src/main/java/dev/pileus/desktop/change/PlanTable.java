package dev.pileus.desktop.change;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/// The table of the plan dialog, with one row per affected object. It scrolls with the dialog,
/// unless it is so long that only its visible rows should be drawn.
final class PlanTable {
    /// The most rows that are all drawn.
    private static final int MOST_DRAWN = 25;

    /// The pixels that the rows of a longer table take.
    private static final double ROWS_HEIGHT = 256;

    private static final double HEAD_HEIGHT = 34;
    private static final double SCROLL_BAR = 18;

    private final TableView<PlanSheet.Row> table;
    private final Locale locale;
    private final TextRuler ruler;
    private final Label nothing = new Label();
    private Map<Object, String> states = Map.of();
    private Map<Object, Tone> tones = Map.of();
    private final List<Cells> drawn = new ArrayList<>();

    /// The text and the style class of a column's cells.
    private record Cells(
            Function<PlanSheet.Row, String> text, Function<PlanSheet.Row, String> style) {}

    /// Sets up the table of the plan dialog.
    ///
    /// @param columns the columns for the affected entity, the action, the place, the effect
    ///   meanwhile and the reason, in this order
    PlanTable(
            TableView<PlanSheet.Row> table,
            List<TableColumn<PlanSheet.Row, PlanSheet.Row>> columns,
            Language language) {
        this.table = table;
        this.locale = language.locale();
        this.ruler = new TextRuler(language);
        nothing.getStyleClass().add("quiet-text");
        table.setPlaceholder(nothing);
        table.widthProperty().subscribe(() -> FxThread.later(this::fit));
        table.setSelectionModel(null);
        draw(columns.get(0), PlanSheet.Row::subject, _ -> "strong");
        draw(columns.get(1), PlanSheet.Row::action, PlanTable::tone);
        draw(columns.get(2), PlanSheet.Row::place, PlanTable::placeStyle);
        draw(columns.get(3), PlanSheet.Row::meanwhile, PlanTable::tone);
        draw(columns.get(4), this::lastText, this::lastStyle);
        columns.forEach(column -> column.setSortable(false));
        columns.forEach(column -> column.setReorderable(false));
    }

    void show(PlanSheet sheet, Predicate<PlanSheet.Row> notable) {
        states = Map.of();
        tones = Map.of();
        for (int i = 0; i < sheet.heads().size(); i++) {
            var column = table.getColumns().get(i);
            column.setText(sheet.heads().get(i).toUpperCase(locale));
            column.setVisible(!sheet.heads().get(i).isEmpty());
        }

        nothing.setText(sheet.nothing());
        table.getItems().setAll(sheet.rows().stream().filter(notable).toList());

        fit();
    }

    private void fit() {
        var visible = table.getVisibleLeafColumns();
        if (!visible.isEmpty()) {
            double width = table.getWidth() > 0 ? table.getWidth() : table.getPrefWidth();
            var fitted =
                    PlanColumns.of(
                            visible.stream().map(this::texts).toList(), width - SCROLL_BAR, ruler);
            for (int index = 0; index < visible.size(); index++) {
                var column = visible.get(index);
                column.setMinWidth(fitted.widths().get(index));
                column.setMaxWidth(column.getMinWidth());
                column.setPrefWidth(column.getMinWidth());
            }
            table.setFixedCellSize(fitted.rowHeight());
        }
        int rows = table.getItems().size();
        int shown = rows > MOST_DRAWN ? (int) (ROWS_HEIGHT / table.getFixedCellSize()) : MOST_DRAWN;
        table.setFocusTraversable(rows > shown);
        var height = HEAD_HEIGHT + Math.clamp(rows, 1, shown) * table.getFixedCellSize();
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
            fit();
            table.refresh();
        }
    }

    private PlanColumns.Texts texts(TableColumn<PlanSheet.Row, ?> column) {
        var cells = drawn.get(table.getColumns().indexOf(column));
        var rows = table.getItems();
        boolean bold = rows.stream().map(cells.style()).anyMatch("strong"::equals);
        return new PlanColumns.Texts(
                column.getText(),
                rows.stream().map(cells.text()).toList(),
                bold ? TextRuler.Style.BOLD : TextRuler.Style.PLAIN);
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

    private void draw(
            TableColumn<PlanSheet.Row, PlanSheet.Row> column,
            Function<PlanSheet.Row, String> text,
            Function<PlanSheet.Row, String> style) {
        drawn.add(new Cells(text, style));
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        column.setCellFactory(_ ->
                new TableCell<>() {
                    private final Tooltip whole = new Tooltip();

                    {
                        setWrapText(true);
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
