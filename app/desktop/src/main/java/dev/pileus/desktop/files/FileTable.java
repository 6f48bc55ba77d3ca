package dev.pileus.desktop.files;

import dev.pileus.client.FileCalls.Entry;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// The table of a folder's entries; each row maps a file name to its metadata. Sorts in the
/// background, since a folder of a backup may have hundreds of thousands.
final class FileTable extends TableView<Map.Entry<String, Entry>> {
    private final Messages messages;
    private final Tasks tasks;
    private final Lifetime shown;
    private List<Map.Entry<String, Entry>> entries = List.of();
    private Lifetime sorting;

    FileTable(Messages messages, Tasks tasks, Lifetime shown) {
        this.messages = messages;
        this.tasks = tasks;
        this.shown = shown;
        sorting = shown.child();
        setId("files-table");
        getStyleClass().add("entity-table");
        setFixedCellSize(30);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        addColumn("name", 300, Map.Entry::getKey);
        addColumn("size", 90, file -> size(file.getValue()))
                .setComparator(Comparator.comparingLong(file -> file.getValue().size().orElse(-1)));
        addColumn("type", 100, file -> type(file.getValue()));
        addColumn("mode", 70, file -> file.getValue().mode());
        addColumn("owner", 120, file -> file.getValue().owner() + ":" + file.getValue().group());
        addColumn("modified", 160, file -> modified(file.getValue()))
                .setComparator(Comparator.comparing(file -> file.getValue().modified()));
        setSortPolicy(_ -> {
            arrange();
            return true;
        });
    }

    /// Shows no folder.
    ///
    /// @param waiting whether one is being listed
    void clear(boolean waiting) {
        show(List.of());
        setPlaceholder(new Label(waiting ? "…" : ""));
    }

    /// Shows a folder's entries in the sort order that the user has chosen, by default as they are.
    void show(List<Map.Entry<String, Entry>> found) {
        setPlaceholder(new Label(found.isEmpty() ? messages.text("instances.files.none") : "…"));
        entries = found;
        getItems().clear();
        arrange();
    }

    private void arrange() {
        sorting.close();
        sorting = shown.child();
        var rows = entries;
        getSortOrder().stream()
                .map(FileTable::order)
                .reduce(Comparator::thenComparing)
                .ifPresentOrElse(
                        order ->
                                tasks.start(
                                        "sort files",
                                        sorting,
                                        () -> rows.stream().sorted(order).toList(),
                                        this::place,
                                        _ -> place(rows)),
                        () -> place(rows));
    }

    @SuppressWarnings("unchecked") // The value of every cell is its row.
    private static Comparator<Map.Entry<String, Entry>> order(
            TableColumn<Map.Entry<String, Entry>, ?> column) {
        var order = (Comparator<Map.Entry<String, Entry>>) column.getComparator();
        return column.getSortType() == TableColumn.SortType.ASCENDING ? order : order.reversed();
    }

    /// Replaces the rows, and keeps the selection.
    private void place(List<Map.Entry<String, Entry>> rows) {
        var selection = getSelectionModel();
        var selected = new HashSet<>(selection.getSelectedItems());
        selection.clearSelection();
        getItems().setAll(rows);
        if (!selected.isEmpty()) {
            var places =
                    IntStream.range(0, rows.size())
                            .filter(at -> selected.contains(rows.get(at)))
                            .toArray();
            selection.selectIndices(places[0], Arrays.copyOfRange(places, 1, places.length));
        }
    }

    private TableColumn<?, Map.Entry<String, Entry>> addColumn(
            String id, double width, Function<Map.Entry<String, Entry>, String> text) {
        var column = new TableColumn<Map.Entry<String, Entry>, Map.Entry<String, Entry>>();
        column.setText(
                messages.text("instances.files.column." + id)
                        .toUpperCase(messages.language().locale()));
        column.setPrefWidth(width);
        column.setComparator(Comparator.comparing(text, NaturalOrder.IGNORING_CASE));
        column.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(cell.getValue()));
        boolean hasIcon = getColumns().isEmpty();
        column.setCellFactory(_ ->
                new TableCell<>() {
                    @Override
                    protected void updateItem(
                            Map.@Nullable Entry<String, Entry> file, boolean empty) {
                        super.updateItem(file, empty);
                        setText(file == null ? null : text.apply(file));
                        setGraphic(
                                file != null && hasIcon ? Icons.of(icon(file.getValue())) : null);
                    }
                });
        getColumns().add(column);
        return column;
    }

    private static Ikon icon(Entry file) {
        return switch (file.type()) {
            case "directory" -> MaterialDesignF.FOLDER;
            case "symlink" -> MaterialDesignF.FILE_LINK_OUTLINE;
            default -> MaterialDesignF.FILE_OUTLINE;
        };
    }

    private String size(Entry file) {
        return file.size().isPresent() ? messages.quantities().bytes(file.size().getAsLong()) : "";
    }

    private String type(Entry file) {
        return file.type().isEmpty() ? "" : messages.text("instances.files.type." + file.type());
    }

    private String modified(Entry file) {
        var time = file.modified();
        return time.equals(Instant.EPOCH)
                ? ""
                : messages.moments().date(time) + " " + messages.moments().secondOf(time);
    }
}
