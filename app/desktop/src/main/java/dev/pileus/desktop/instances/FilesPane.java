package dev.pileus.desktop.instances;

import static dev.pileus.model.internal.instances.FileTransfer.within;

import dev.pileus.client.FileCalls;
import dev.pileus.client.FileCalls.Entry;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.theme.internal.FileDialogs;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.internal.instances.FileTransfer;
import dev.pileus.model.internal.instances.FileTransfer.Downloaded;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The file browser of an instance: lists, uploads, downloads and deletes files, and opens the
/// editor. Also uploads files dropped from the desktop.
final class FilesPane {
    private final FileCalls files;
    private final FileTransfer transfer;
    private final Supplier<List<String>> disks;
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final TextField path = new TextField("/");
    private final FileTable table;
    private final Button up;
    private final TransferLine line;
    private final FileQuestion question;
    private final FileEditing editing;
    private final VBox browser;
    private final VBox node;
    private String folder = "/";
    private Lifetime listing;
    private List<File> replacing = List.of();

    /// Creates the file browser and lists the instance's root directory.
    ///
    /// @param disks returns the paths at which volumes and host folders are mounted in the instance
    /// @param connection the lifetime of transfers, which continue after the page is closed
    /// @param report receives transfer failures once the page is closed
    FilesPane(
            FileCalls files,
            Supplier<List<String>> disks,
            Tasks tasks,
            Messages messages,
            Lifetime shown,
            Lifetime connection,
            Consumer<Throwable> report,
            FileQuestion.Guards guards) {
        this.files = files;
        this.disks = disks;
        this.line = new TransferLine(tasks, messages, shown, connection, report);
        this.question = new FileQuestion(messages, guards);
        this.transfer = new FileTransfer(files, line::progress);
        this.editing =
                new FileEditing(
                        files,
                        tasks,
                        messages,
                        shown,
                        new FileEditing.Page(line, question, this::showEditor, this::failed));
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        this.listing = shown.child();
        path.setId("files-path");
        path.getStyleClass().add("mono");
        path.setOnAction(_ -> open(path.getText().strip()));
        HBox.setHgrow(path, Priority.ALWAYS);
        table = new FileTable(messages);
        table.setOnMouseClicked(click -> {
            if (click.getClickCount() == 2) {
                enter();
            }
        });
        table.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ENTER) {
                enter();
            } else if (Workstation.current().deletes(key)) {
                deleteSelected();
            } else if (key.getCode() == KeyCode.BACK_SPACE) {
                up();
            } else if (key.getCode() == KeyCode.F5
                    || (key.isShortcutDown() && key.getCode() == KeyCode.R)) {
                open(folder);
            }
        });
        VBox.setVgrow(table, Priority.ALWAYS);
        up = button("up", this::up);
        browser = new VBox(8, bar(), table);
        VBox.setVgrow(browser, Priority.ALWAYS);
        node = new VBox(8, browser, question.node(), line.node());
        node.getStyleClass().add("instance-page");
        node.setOnDragOver(drag -> {
            if (drag.getDragboard().hasFiles()) {
                drag.acceptTransferModes(TransferMode.COPY);
            }
            drag.consume();
        });
        node.setOnDragDropped(drag -> {
            bring(drag.getDragboard().getFiles());
            drag.setDropCompleted(true);
            drag.consume();
        });
        open("/");
    }

    Node node() {
        return node;
    }

    private Node bar() {
        return Widgets.row(
                8,
                up,
                path,
                button("upload", this::chooseUpload),
                button("newFolder", () -> question.askName(this::makeFolder)),
                ofSelected("download", this::fetchSelected),
                ofSelected("edit", () -> selected().map(this::path).ifPresent(editing::edit)),
                ofSelected("delete", this::deleteSelected));
    }

    private void chooseUpload() {
        var window = table.getScene().getWindow();
        Optional.ofNullable(
                        FileDialogs.files(messages.text("instances.files.upload"))
                                .showOpenMultipleDialog(window))
                .ifPresent(this::bring);
    }

    private Button button(String word, Runnable run) {
        var button = Widgets.button("files-" + word, messages.text("instances.files." + word), run);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    private Button ofSelected(String word, Runnable run) {
        var button = button(word, run);
        button.disableProperty().bind(table.getSelectionModel().selectedItemProperty().isNull());
        return button;
    }

    private Optional<Map.Entry<String, Entry>> selected() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem());
    }

    /// Returns the paths of the selected entries.
    private List<String> allSelected() {
        return table.getSelectionModel().getSelectedItems().stream().map(this::path).toList();
    }

    private void makeFolder(String name) {
        tasks.start(
                "make a folder",
                shown,
                () -> {
                    transfer.makeFolder(within(folder, name));
                    return folder;
                },
                this::open,
                this::failed);
    }

    private String path(Map.Entry<String, Entry> file) {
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
                        editing.edit(path(file));
                    } else {
                        open(path(file));
                    }
                });
    }

    /// Lists a folder. Cancels the previous listing, so that a late response cannot replace this
    /// one.
    private void open(String wanted) {
        if (!wanted.equals(folder)) {
            question.dismiss();
        }
        replacing = List.of();
        line.say(Phrase.verbatim(""));
        listing.close();
        listing = shown.child();
        tasks.start(
                "list files",
                listing,
                () -> {
                    var place = files.follow(wanted);
                    return Map.entry(place, files.list(place));
                },
                found -> show(found.getKey(), found.getValue()),
                this::failed);
    }

    private void show(String opened, SortedMap<String, Entry> found) {
        folder = opened;
        path.setText(opened);
        up.setDisable(opened.equals("/"));
        table.show(found);
    }

    private void failed(Throwable failure) {
        line.fail(
                failure instanceof FileAlreadyExistsException present
                        ? Phrase.of("instances.files.present", present.getFile())
                        : ErrorTexts.of(failure));
    }

    /// Uploads files. Existing files are replaced only if the user repeats the same upload.
    private void bring(List<File> brought) {
        question.beforeChange(() -> upload(brought));
    }

    private void upload(List<File> brought) {
        boolean sure = replacing.equals(brought);
        replacing = List.of();
        var sources = brought.stream().map(File::toPath).toList();
        var target = folder;
        line.transfer(
                "upload files",
                () -> transfer.upload(sources, target, sure),
                uploaded -> {
                    open(folder);
                    if (uploaded.refused() && target.equals(folder)) {
                        replacing = List.copyOf(brought);
                    }
                    uploaded.remark().ifPresent(line::say);
                },
                failure -> {
                    open(folder);
                    failed(failure);
                });
    }

    private void fetchSelected() {
        var wanted = allSelected();
        if (wanted.size() <= 1) {
            selected().ifPresent(this::fetch);
            return;
        }
        Optional.ofNullable(
                        FileDialogs.folder(messages.text("instances.files.download"))
                                .showDialog(table.getScene().getWindow()))
                .ifPresent(place -> fetch(wanted, place.toPath()));
    }

    /// Downloads several files or folders into a local folder.
    void fetch(List<String> wanted, Path place) {
        fetch(() -> transfer.downloadAll(wanted, place));
    }

    private void fetch(Map.Entry<String, Entry> wanted) {
        var window = table.getScene().getWindow();
        var name = wanted.getKey();
        if (wanted.getValue().isFolder()) {
            Optional.ofNullable(
                            FileDialogs.folder(messages.text("instances.files.download"))
                                    .showDialog(window))
                    .ifPresent(place -> fetch(List.of(path(wanted)), place.toPath()));
            return;
        }
        var chooser = FileDialogs.suggesting(messages.text("instances.files.download"), name);
        Optional.ofNullable(chooser.showSaveDialog(window))
                .ifPresent(file -> fetch(path(wanted), file.toPath()));
    }

    void fetch(String wanted, Path target) {
        fetch(() -> transfer.download(wanted, target));
    }

    private void fetch(Callable<Downloaded> work) {
        line.transfer("download files", work, line::sayDownloaded, this::failed);
    }

    private void deleteSelected() {
        var wanted = allSelected();
        if (wanted.isEmpty()) {
            return;
        }
        boolean isFolder = selected().filter(file -> file.getValue().isFolder()).isPresent();
        question.askToDelete(
                wanted.size() > 1
                        ? Phrase.of("instances.files.sureOfAll", Phrase.firstOf(wanted, 3, ", "))
                        : Phrase.of(
                                isFolder ? "instances.files.sureOfFolder" : "instances.files.sure",
                                wanted.getFirst()),
                () -> delete(wanted, disks.get()));
    }

    private void delete(List<String> wanted, List<String> mounted) {
        line.transfer(
                "delete files",
                () -> transfer.delete(wanted, mounted),
                refusal -> {
                    open(folder);
                    refusal.ifPresent(line::say);
                },
                failure -> {
                    open(folder);
                    failed(failure);
                });
    }

    /// Shows the text editor in place of the file browser; if `editor` is empty, restores and
    /// reloads the browser.
    private void showEditor(Optional<Node> editor) {
        node.getChildren().setAll(editor.orElse(browser), question.node(), line.node());
        if (editor.isEmpty()) {
            open(folder);
        }
    }

    /// Returns whether the files tab can be closed. With unsaved edits, the first call warns and
    /// returns false.
    boolean canClose() {
        return editing.canClose();
    }

    /// Returns whether a file transfer is running or the editor has unsaved changes.
    boolean isBusy() {
        return line.isMoving() || (!shown.hasEnded() && editing.isUnsaved());
    }
}
