package dev.pileus.desktop.files;

import static dev.pileus.model.instances.files.FileTransfer.within;

import dev.pileus.client.FileCalls.Entry;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Lists and downloads the files of a [FileSource], and keeps its path when that is exchanged.
public final class FileBrowser {
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final TransferLine line;
    private final TextField path = new TextField("/");
    private final FileTable table;
    private final Button up;
    private final HBox tools;
    private final VBox node;
    private final ObjectProperty<Optional<FileSource>> source =
            new SimpleObjectProperty<>(Optional.empty());
    private String folder = "/";
    private Lifetime listing;
    private Consumer<String> opening = _ -> {};
    private Consumer<String> entered = _ -> {};

    /// Creates a browser without a source.
    public FileBrowser(Tasks tasks, Messages messages, Lifetime shown, TransferLine line) {
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        this.line = line;
        listing = shown.child();
        path.setId("files-path");
        path.getStyleClass().add("mono");
        path.setOnAction(_ -> open(path.getText().strip()));
        HBox.setHgrow(path, Priority.ALWAYS);
        table = new FileTable(messages, tasks, shown);
        table.setOnMouseClicked(click -> {
            if (click.getClickCount() == 2) {
                enter();
            }
        });
        table.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ENTER) {
                enter();
            } else if (key.getCode() == KeyCode.BACK_SPACE) {
                up();
            } else if (key.getCode() == KeyCode.F5
                    || (key.isShortcutDown() && key.getCode() == KeyCode.R)) {
                reload();
            }
        });
        VBox.setVgrow(table, Priority.ALWAYS);
        up = button("up", this::up);
        tools = Widgets.row(8, up, path, ofSelected(button("download", this::fetchSelected)));
        node = new VBox(8, tools, table);
        VBox.setVgrow(node, Priority.ALWAYS);
        source.subscribe(now -> {
            listing.close();
            table.clear(now.isPresent());
            tools.setDisable(now.isEmpty());
            reload();
        });
    }

    public VBox node() {
        return node;
    }

    public Node table() {
        return table;
    }

    /// Returns the row of buttons, which ends with that for downloads.
    public List<Node> tools() {
        return tools.getChildren();
    }

    public TransferLine line() {
        return line;
    }

    /// Returns what is shown; empty while there is nothing to show yet.
    public ObjectProperty<Optional<FileSource>> source() {
        return source;
    }

    public String folder() {
        return folder;
    }

    /// Sets the listeners, which receive a path.
    ///
    /// @param opening runs before a folder is listed
    /// @param entered runs for Enter or a double click on a regular file
    public void listen(Consumer<String> opening, Consumer<String> entered) {
        this.opening = opening;
        this.entered = entered;
    }

    /// Creates the button whose text has the key `instances.files.WORD`.
    public Button button(String word, Runnable run) {
        var button = Widgets.button("files-" + word, messages.text("instances.files." + word), run);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    /// Disables a button while nothing is selected.
    public Button ofSelected(Button button) {
        button.disableProperty().bind(table.getSelectionModel().selectedItemProperty().isNull());
        return button;
    }

    public Optional<Map.Entry<String, Entry>> selected() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem());
    }

    /// Returns the paths of the selected entries.
    public List<String> allSelected() {
        return table.getSelectionModel().getSelectedItems().stream().map(this::path).toList();
    }

    public String path(Map.Entry<String, Entry> file) {
        return within(folder, file.getKey());
    }

    private void up() {
        int last = folder.lastIndexOf('/');
        open(last <= 0 ? "/" : folder.substring(0, last));
    }

    private void enter() {
        selected()
                .ifPresent(file -> {
                    if (file.getValue().type().equals("file")) {
                        entered.accept(path(file));
                    } else {
                        open(path(file));
                    }
                });
    }

    public void reload() {
        open(folder);
    }

    /// Lists a folder. Cancels the previous listing, so that a late response cannot replace this
    /// one.
    private void open(String wanted) {
        opening.accept(wanted);
        line.say(Phrase.verbatim(""));
        listing.close();
        listing = shown.child();
        source.get()
                .ifPresent(files ->
                        tasks.start(
                                "list files",
                                listing,
                                () -> files.list(wanted),
                                this::show,
                                this::failed));
    }

    private void show(FileSource.Listing found) {
        folder = found.folder();
        path.setText(folder);
        up.setDisable(folder.equals("/"));
        table.show(found.entries());
    }

    public void failed(Throwable failure) {
        line.fail(
                switch (failure) {
                    case FileAlreadyExistsException present ->
                            Phrase.of("instances.files.present", present.getFile());
                    case PrivateFiles.ExposedException exposed -> exposed.words();
                    default -> ErrorTexts.of(failure);
                });
    }

    private void fetchSelected() {
        var wanted = allSelected();
        var window = table.getScene().getWindow();
        var title = messages.text("instances.files.download");
        var file = selected().filter(one -> wanted.size() == 1 && !one.getValue().isFolder());
        if (file.isPresent()) {
            Optional.ofNullable(
                            FileDialogs.suggesting(title, file.get().getKey())
                                    .showSaveDialog(window))
                    .ifPresent(target -> fetch(wanted.getFirst(), target.toPath()));
        } else if (!wanted.isEmpty()) {
            Optional.ofNullable(FileDialogs.folder(title).showDialog(window))
                    .ifPresent(place -> fetch(wanted, place.toPath()));
        }
    }

    /// Downloads several files or folders into a local folder.
    public void fetch(List<String> wanted, Path place) {
        source.get().ifPresent(files -> fetch(() -> files.downloadAll(wanted, place)));
    }

    public void fetch(String wanted, Path target) {
        source.get().ifPresent(files -> fetch(() -> files.download(wanted, target)));
    }

    private void fetch(Callable<Downloaded> work) {
        line.transfer("download files", work, line::sayDownloaded, this::failed);
    }
}
