package dev.pileus.desktop.views;

import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.views.TableController.ColumnMemory;
import dev.pileus.desktop.views.TableController.TableFilter;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Messages;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The rows of a listing in a [TableView]: sorted, filtered, and kept so that an update moves
/// neither the selection nor the scroll position.
final class EntityTable<T> {
    /// The number of rows whose texts are measured to choose a column's width.
    private static final int MEASURED = 100;

    /// Extra width in pixels for a cell with a status dot: the dot and the gap after it.
    private static final double DOT = 20;

    private final TableView<EntityRow<T>> view;
    private final Shell shell;
    private final Messages messages;
    private final EntityRows<T> rows;
    private final FieldTexts<T> fields;
    private final Map<Column<T>, TableColumn<EntityRow<T>, T>> columns = new LinkedHashMap<>();
    private final ColumnFit fit;
    private TableFilter filter = TableFilter.parse("");
    private List<EntityRow<T>> sorted = List.of();
    private boolean arranging;

    /// Sets up a [TableView] with the columns of `listing`, sorting, selection and a context menu.
    ///
    /// @param columns the saved widths and visibility, by column ID
    EntityTable(
            TableView<EntityRow<T>> view,
            TableDefinition<T> listing,
            Shell shell,
            Messages messages,
            Map<String, ColumnMemory.State> columns) {
        this.view = view;
        this.shell = shell;
        this.messages = messages;
        this.rows = new EntityRows<>(listing);
        this.fields =
                new FieldTexts<>(
                        listing.columns().stream()
                                .filter(column -> !column.manner().measured())
                                .toList(),
                        messages);
        fit = new ColumnFit(view, new TextRuler(messages.language()), listing.dispensable());
        for (var column : listing.columns()) {
            var usual = ColumnMemory.State.usual(column);
            var state = columns.getOrDefault(column.id(), usual);
            var shown = column(column, state.visible());
            view.getColumns().add(shown);
            this.columns.put(column, shown);
            fit.choose(shown, state.width());
        }
        fit.install();
        // Sorts in the event handler, not in a sort policy, after which TableView would compare
        // each selected row with every other.
        view.setOnSort(event -> {
            event.consume();
            sort(rows.all());
            arrange();
        });
        view.setContextMenu(new ContextMenu());
        // Uses an event filter, because the context menu must be filled before the table shows it.
        view.addEventFilter(
                ContextMenuEvent.CONTEXT_MENU_REQUESTED,
                event -> {
                    selectTarget(event);
                    offerActions();
                });
        view.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        view.getSelectionModel()
                .getSelectedItems()
                .addListener((ListChangeListener<EntityRow<T>>) _ -> choose());
    }

    void update(List<T> values) {
        var change = rows.update(values);
        if (change != EntityRows.Change.NONE) {
            columns.forEach(this::makeRoom);
            // Starts from the previous order if only values have changed: metrics change every few
            // seconds, and rows that are already in order are sorted in one pass.
            sort(change == EntityRows.Change.VALUES ? sorted : rows.all());
            arrange();
        }
    }

    private void makeRoom(Column<T> column, TableColumn<EntityRow<T>, T> shown) {

        rows.all().stream()
                .limit(MEASURED)
                .map(row -> messages.text(column.text().apply(row.value().get())))
                .max(Comparator.comparingInt(String::length))
                .ifPresent(longest -> makeRoom(column, shown, longest));
    }

    private void makeRoom(Column<T> column, TableColumn<EntityRow<T>, T> shown, String text) {
        var plain = column.id().equals("name") ? TextRuler.Style.BOLD : TextRuler.Style.PLAIN;
        fit.makeRoom(
                shown,
                text,
                column.manner().code() ? TextRuler.Style.CODE : plain,
                column.manner().dot().isPresent() ? DOT : 0);
    }

    void narrow(TableFilter wanted) {
        filter = wanted;
        if (wanted.isEmpty()) {
            sorted.forEach(EntityRow::forgetText);
        }
        arrange();
    }

    /// Returns whether the rows are sorted by a column that holds a live metric.
    boolean isSortedByFigure() {
        return columns.entrySet().stream()
                .anyMatch(column ->
                        column.getKey().manner().measured()
                                && view.getSortOrder().contains(column.getValue()));
    }

    /// Returns all rows, including those that the filter hides.
    Collection<EntityRow<T>> all() {
        return rows.all();
    }

    /// Selects the rows of a selection made elsewhere in the window, and scrolls to it.
    void mark(Optional<Subject> entity) {
        var model = view.getSelectionModel();
        if (arranging || selected().equals(entity)) {
            return;
        }
        arranging = true;
        model.clearSelection();
        entity.ifPresent(one -> select(one.all()));
        Optional.of(model.getSelectedIndex())
                .filter(index -> index >= 0)
                .ifPresent(index -> view.scrollTo(index.intValue()));
        arranging = false;
    }

    Map<String, ColumnMemory.State> columns() {
        return view.getColumns().stream()
                .collect(Collectors.toMap(TableColumn::getId, this::state));
    }

    private ColumnMemory.State state(TableColumn<?, ?> column) {
        return new ColumnMemory.State(fit.chosen(column), fit.isWanted(column));
    }

    private TableColumn<EntityRow<T>, T> column(Column<T> column, boolean visible) {
        var shown =
                new TableColumn<EntityRow<T>, T>(
                        messages.text(column.titleKey()).toUpperCase(messages.language().locale()));
        shown.setId(column.id());
        shown.setMinWidth(60);
        shown.setVisible(visible);
        shown.setCellValueFactory(cell -> cell.getValue().value());
        shown.setCellFactory(
                _ -> new ValueCell<>(column, messages, text -> makeRoom(column, shown, text)));
        shown.setComparator(column.comparator(messages));
        return shown;
    }

    /// Shows the rows that pass the filter. Replaces the table's items only if they differ.
    private void arrange() {
        var wanted = sorted.stream().filter(this::isLet).toList();
        var items = view.getItems();
        if (!items.equals(wanted)) {
            arranging = true;
            var selected = selected();
            items.setAll(wanted);
            view.getSelectionModel().clearSelection();
            selected.ifPresent(one -> select(one.all()));
            arranging = false;
            if (!selected().equals(selected)) {
                choose(); // actions must not reach rows that are hidden now
            }
        }
    }

    private void sort(Collection<EntityRow<T>> all) {
        var order = view.getComparator();
        sorted = order == null ? List.copyOf(all) : all.stream().sorted(order).toList();
    }

    private boolean isLet(EntityRow<T> row) {
        return filter.isEmpty() || filter.lets(field -> fields.of(row, field));
    }

    private void select(List<? extends Subject> entities) {
        var wanted = new HashSet<>(entities);
        var items = view.getItems();
        int[] indices =
                IntStream.range(0, items.size())
                        .filter(index -> wanted.containsAll(items.get(index).entity().all()))
                        .toArray();
        if (indices.length > 0) {
            view.getSelectionModel().selectIndices(indices[0], indices);
        }
    }

    private Optional<Subject> selected() {
        return Subject.of(
                view.getSelectionModel().getSelectedItems().stream()
                        .filter(Objects::nonNull)
                        .<Subject>flatMap(row -> row.entity().all().stream())
                        .toList());
    }

    private void choose() {
        if (!arranging) {
            selected().ifPresentOrElse(shell.selection()::select, shell.selection()::clear);
        }
    }

    /// Selects the row under the pointer, since the request for a menu can precede its click.
    private void selectTarget(ContextMenuEvent event) {
        var node = event.getTarget() instanceof Node target ? target : null;
        for (; node != null; node = node.getParent()) {
            if (node instanceof TableRow<?> row && !row.isEmpty() && !row.isSelected()) {
                view.getSelectionModel().clearAndSelect(row.getIndex());
            }
        }
    }

    private void offerActions() {
        var items = view.getContextMenu().getItems();
        items.setAll(
                selected()
                        .map(entity ->
                                ActionMenu.items(
                                        shell.actions().offeredFor(entity), entity, messages))
                        .orElse(List.of()));
    }

    /// Provides the texts that filters match. A field is named by its column's ID or localised
    /// title; its text holds both the displayed and the raw value.
    private static final class FieldTexts<T> {
        private final List<Column<T>> columns;
        private final Map<String, List<Column<T>>> byField = new HashMap<>();
        private final Messages messages;

        FieldTexts(List<Column<T>> columns, Messages messages) {
            this.columns = columns;
            this.messages = messages;
        }

        /// Returns a row's texts for a filter field, in lower case.
        ///
        /// @param field a lower-case prefix of the field's name; empty for all fields
        String of(EntityRow<T> row, String field) {
            return field.isEmpty()
                    ? row.text(value -> join(columns, value))
                    : join(byField.computeIfAbsent(field, this::columnsCalled), row.value().get());
        }

        private List<Column<T>> columnsCalled(String field) {
            return columns.stream().filter(column -> isCalled(column, field)).toList();
        }

        private boolean isCalled(Column<T> column, String field) {
            return column.id().startsWith(field)
                    || messages.text(column.titleKey()).toLowerCase(Locale.ROOT).startsWith(field);
        }

        /// Joins the texts with line breaks, so that no search term matches across two of them.
        private String join(List<Column<T>> wanted, T row) {
            var text = new StringBuilder();
            for (var column : wanted) {
                text.append(messages.text(column.text().apply(row))).append('\n');
                text.append(column.raw().apply(row)).append('\n');
            }
            return text.toString().toLowerCase(Locale.ROOT);
        }
    }

    /// Shows a column's text for one row, with a dot if the column has one. A truncated text asks
    /// for a wider column, and is shown in full in a tooltip.
    private static final class ValueCell<T> extends TableCell<EntityRow<T>, T> {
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
                column.manner().dot().ifPresent(tone -> ToneStyle.paint(dot, tone.apply(value)));
            }
        }
    }
}
