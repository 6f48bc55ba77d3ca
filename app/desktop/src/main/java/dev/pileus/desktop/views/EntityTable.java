package dev.pileus.desktop.views;

import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.desktop.views.TableController.ColumnMemory;
import dev.pileus.desktop.views.TableController.TableFilter;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.ContextMenuEvent;

/// The rows of a listing in a [TableView]: sorted, filtered, and kept so that an update moves
/// neither the selection nor the scroll position.
final class EntityTable<T> {
    private final TableView<EntityRow<T>> view;
    private final Shell shell;
    private final Messages messages;
    private final EntityRows<T> rows;
    private final FieldTexts<T> fields;
    private final Map<Column<T>, ValueColumn<EntityRow<T>, T>> columns = new LinkedHashMap<>();
    private final ColumnFit fit;
    private final Set<String> optional;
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
        this.optional = listing.hiddenWhileBlank();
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
            var shown = new ValueColumn<EntityRow<T>, T>(column, messages, fit);
            shown.setVisible(state.visible());
            shown.setCellValueFactory(cell -> cell.getValue().value());
            view.getColumns().add(shown);
            this.columns.put(column, shown);
            fit.choose(shown, state.width());
        }
        fit.install();
        view.setSkin(new ScrollingSkin<>(view));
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
            for (var column : columns.values()) {
                column.makeRoom(rows.all().stream().map(row -> row.value().get()));
            }
            columns.forEach((column, shown) -> {
                if (optional.contains(column.id())) {
                    fit.setBlank(
                            shown,
                            values.stream()
                                    .map(column.text())
                                    .allMatch(Phrase.verbatim("")::equals));
                }
            });
            // Starts from the previous order if only values have changed: metrics change every few
            // seconds, and rows that are already in order are sorted in one pass.
            sort(change == EntityRows.Change.VALUES ? sorted : rows.all());
            arrange();
        }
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
}
