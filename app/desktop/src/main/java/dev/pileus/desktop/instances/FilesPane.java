package dev.pileus.desktop.instances;

import static dev.pileus.model.instances.files.FileTransfer.within;

import dev.pileus.client.FileCalls;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.files.FileBrowser;
import dev.pileus.desktop.files.TransferLine;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.files.FileTransfer;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.VBox;

/// The Files tab of an instance: adds uploads, deletion and the editor to a [FileBrowser], while
/// that shows the instance's present files. Also uploads files dropped from the desktop.
final class FilesPane {
    private final FileTransfer transfer;
    private final Supplier<List<String>> disks;
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final TransferLine line;
    private final FileQuestion question;
    private final FileEditing editing;
    private final FileBrowser browser;
    private final VBox node;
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
        this.disks = disks;
        this.line = new TransferLine(tasks, messages, shown, connection, report);
        this.question = new FileQuestion(messages, guards);
        this.transfer =
                new FileTransfer(files, (name, size) -> line.progress(Phrase.verbatim(name), size));
        this.browser = new FileBrowser(tasks, messages, shown, line);
        this.editing =
                new FileEditing(
                        files,
                        tasks,
                        messages,
                        shown,
                        new FileEditing.Page(line, question, this::showEditor, browser::failed));
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        browser.listen(this::opening, this::edit);
        browser.table()
                .addEventHandler(
                        KeyEvent.KEY_PRESSED,
                        key -> {
                            if (isLive() && Workstation.current().deletes(key)) {
                                deleteSelected();
                            }
                        });
        addButtons();
        node = new VBox(8, browser.node(), question.node(), line.node());
        node.getStyleClass().add("instance-page");
        node.setOnDragOver(drag -> {
            if (isLive() && drag.getDragboard().hasFiles()) {
                drag.acceptTransferModes(TransferMode.COPY);
            }
            drag.consume();
        });
        node.setOnDragDropped(drag -> {
            bring(drag.getDragboard().getFiles());
            drag.setDropCompleted(true);
            drag.consume();
        });
        browser.source().set(Optional.of(new LiveFiles(files, transfer)));
    }

    Node node() {
        return node;
    }

    FileBrowser browser() {
        return browser;
    }

    private boolean isLive() {
        return browser.source().get().filter(LiveFiles.class::isInstance).isPresent();
    }

    private void addButtons() {
        var adding =
                List.of(
                        browser.button("upload", this::chooseUpload),
                        browser.button("newFolder", () -> question.askName(this::makeFolder)));
        var changing =
                List.of(
                        browser.button(
                                "edit",
                                () -> browser.selected().map(browser::path).ifPresent(this::edit)),
                        browser.button("delete", this::deleteSelected));
        browser.tools().addAll(browser.tools().size() - 1, adding);
        changing.forEach(button -> browser.tools().add(browser.ofSelected(button)));
        browser.source()
                .subscribe(() -> {
                    question.dismiss();
                    Stream.concat(adding.stream(), changing.stream())
                            .forEach(button -> Widgets.show(button, isLive()));
                });
    }

    private void edit(String path) {
        if (isLive()) {
            editing.edit(path);
        }
    }

    private void chooseUpload() {
        var window = node.getScene().getWindow();
        Optional.ofNullable(
                        FileDialogs.files(messages.text("instances.files.upload"))
                                .showOpenMultipleDialog(window))
                .ifPresent(this::bring);
    }

    private void makeFolder(String name) {
        var path = within(browser.folder(), name);
        tasks.start(
                "make a folder",
                shown,
                () -> {
                    transfer.makeFolder(path);
                    return path;
                },
                _ -> browser.reload(),
                browser::failed);
    }

    private void opening(String wanted) {
        if (!wanted.equals(browser.folder())) {
            question.dismiss();
        }
        replacing = List.of();
    }

    /// Uploads files. Existing files are replaced only if the user repeats the same upload.
    private void bring(List<File> brought) {
        if (isLive()) {
            question.beforeChange(() -> upload(brought));
        }
    }

    private void upload(List<File> brought) {
        boolean sure = replacing.equals(brought);
        replacing = List.of();
        var sources = brought.stream().map(File::toPath).toList();
        var target = browser.folder();
        line.transfer(
                "upload files",
                () -> transfer.upload(sources, target, sure),
                uploaded -> {
                    browser.reload();
                    if (uploaded.refused() && target.equals(browser.folder())) {
                        replacing = List.copyOf(brought);
                    }
                    uploaded.remark().ifPresent(line::say);
                },
                failure -> {
                    browser.reload();
                    browser.failed(failure);
                });
    }

    private void deleteSelected() {
        var wanted = browser.allSelected();
        if (wanted.isEmpty()) {
            return;
        }
        boolean isFolder =
                browser.selected().filter(file -> file.getValue().isFolder()).isPresent();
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
                    browser.reload();
                    refusal.ifPresent(line::say);
                },
                failure -> {
                    browser.reload();
                    browser.failed(failure);
                });
    }

    /// Shows the text editor in place of the file browser; if `editor` is empty, restores and
    /// reloads the browser.
    private void showEditor(Optional<Node> editor) {
        node.getChildren().setAll(editor.orElse(browser.node()), question.node(), line.node());
        if (editor.isEmpty()) {
            browser.reload();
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
