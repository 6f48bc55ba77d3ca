package dev.pileus.desktop.views;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A sortable table of values that are no entities of the cluster. Each row has one action, which
/// its link, Enter and a double click run.
public final class PlainTable<T> {
    private static final double ROW_HEIGHT = 36;
    private static final double TWO_LINES = 42;
    private static final double FIRST_WIDTH = 160;
    private static final double LINK_PADDING = 18;

    private final TableView<T> view = new TableView<>();
    private final ObservableList<T> rows = FXCollections.observableArrayList();
    private final ColumnFit fit;
    private Predicate<T> hasLinks = _ -> true;

    /// Creates an empty table.
    ///
    /// @param link the title of the rows' action
    public PlainTable(
            String id,
            List<Column<T>> columns,
            Phrase link,
            Consumer<T> action,
            Messages messages) {
        var sorted = new SortedList<>(rows);
        sorted.comparatorProperty().bind(view.comparatorProperty());
        view.setItems(sorted);
        view.setId(id);
        view.setFixedCellSize(ROW_HEIGHT);
        view.setPrefHeight(3 * ROW_HEIGHT);
        view.getStyleClass().addAll("entity-table", "keyboard-home");
        VBox.setVgrow(view, Priority.ALWAYS);

        fit = new ColumnFit(view, new TextRuler(messages.language()), List.of());
        for (var column : columns) {
            var shown = new ValueColumn<T, T>(column, messages, fit);
            shown.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
            rows.subscribe(() -> shown.makeRoom(rows.stream()));
            view.getColumns().add(shown);
        }
        view.getColumns().getFirst().setMinWidth(FIRST_WIDTH);
        var links = links("link", messages.text(link), action);
        view.getColumns().add(links);
        fit.install();
        fit.makeRoom(links, messages.text(link), TextRuler.Style.BOLD, LINK_PADDING);

        view.setOnKeyPressed(press ->
                selected().filter(_ -> press.getCode() == KeyCode.ENTER).ifPresent(action));
        view.setOnMouseClicked(click ->
                selected()
                        .filter(_ -> click.getClickCount() == 2 && TableController.isOnRow(click))
                        .ifPresent(action));
    }

    public TableView<T> node() {
        return view;
    }

    /// Replaces the rows if they differ.
    public void show(List<T> values) {
        if (!rows.equals(values)) {
            rows.setAll(values);
        }
    }

    /// Adds a link to each row, before that of its action. Shift+Enter runs it too.
    public void addLink(String id, String title, Consumer<T> action) {
        var links = links(id, title, action);
        view.getColumns().add(view.getColumns().size() - 1, links);
        fit.makeRoom(links, title, TextRuler.Style.BOLD, LINK_PADDING);
        view.addEventFilter(
                KeyEvent.KEY_PRESSED,
                press -> {
                    if (press.getCode() == KeyCode.ENTER && press.isShiftDown()) {
                        press.consume();
                        selected().ifPresent(action);
                    }
                });
    }

    /// Gives free text two lines, and the width that short names leave in the first column.
    public void wrapFreeText() {
        view.setFixedCellSize(TWO_LINES);
        view.getStyleClass().add("two-lines");
        view.getColumns().getFirst().setMinWidth(FIRST_WIDTH / 2);
    }

    /// Leaves the other rows without links and action. Must be called before rows are shown.
    public void linkOnly(Predicate<T> wanted) {
        hasLinks = wanted;
    }

    private Optional<T> selected() {
        return Optional.ofNullable(view.getSelectionModel().getSelectedItem()).filter(hasLinks);
    }

    private TableColumn<T, T> links(String id, String title, Consumer<T> action) {
        var column = new TableColumn<T, T>("");
        column.setId(id);
        column.setSortable(false);
        column.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
        column.setCellFactory(_ -> {
            var cell = Widgets.styled(new TableCell<T, T>(), "row-link");
            var link =
                    Widgets.link(
                            view.getId() + "-" + id, title, () -> action.accept(cell.getItem()));
            link.setFocusTraversable(false);
            cell.graphicProperty()
                    .bind(cell.itemProperty().map(row -> hasLinks.test(row) ? link : null));
            return cell;
        });
        return column;
    }
}
