package dev.pileus.desktop.instances;

import dev.pileus.client.FileCalls.Entry;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// The table of a folder's entries; each row maps a file name to its metadata.
final class FileTable extends TableView<Map.Entry<String, Entry>> {
    private final Messages messages;

    FileTable(Messages messages) {
        this.messages = messages;
        setId("files-table");
        getStyleClass().add("entity-table");
        setFixedCellSize(30);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setPlaceholder(new Label("…"));
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        addColumn("name", 300, Map.Entry::getKey);
        addColumn("size", 90, file -> size(file.getValue()))
                .setComparator(Comparator.comparingLong(file -> file.getValue().size().orElse(-1)));
        addColumn("type", 100, file -> type(file.getValue()));
        addColumn("mode", 70, file -> file.getValue().mode());
        addColumn("owner", 120, file -> file.getValue().owner() + ":" + file.getValue().group());
        addColumn("modified", 160, file -> modified(file.getValue()));
    }

    /// Shows a folder's entries in the sort order that the user has chosen, by default with folders
    /// first.
    void show(Map<String, Entry> entries) {
        setPlaceholder(new Label(messages.text("instances.files.none")));
        getItems()
                .setAll(
                        entries.entrySet().stream()
                                .sorted(Comparator.comparing(file -> !file.getValue().isFolder()))
                                .toList());
        sort();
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
