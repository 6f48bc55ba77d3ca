package dev.pileus.desktop.instances;

import dev.pileus.client.FileCalls;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.files.TransferLine;
import dev.pileus.desktop.instances.TextFile.Content;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;

/// Edits the text files of an instance, one at a time: loads a file, saves it unless it was changed
/// concurrently, and guards unsaved edits.
final class FileEditing {
    private final FileCalls files;
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final Page page;
    private Optional<TextEditor> editor = Optional.empty();

    /// The content of the edited file as last read or written, used to detect concurrent changes.
    private Content known = new Content.Text("");

    /// The controls and callbacks of the files tab that the text editor uses.
    ///
    /// @param show receives the editor when it opens, and an empty value when it closes
    /// @param failed reports a failed transfer
    record Page(
            TransferLine line,
            FileQuestion question,
            Consumer<Optional<Node>> show,
            Consumer<Throwable> failed) {}

    FileEditing(FileCalls files, Tasks tasks, Messages messages, Lifetime shown, Page page) {
        this.files = files;
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        this.page = page;
    }

    /// Loads a file and opens the editor, or reports that the file is too large or is not text.
    void edit(String path) {
        tasks.start(
                "read a file",
                shown,
                () -> TextFile.read(files, path),
                found -> found.ifPresentOrElse(text -> open(path, text), this::refuse),
                page.failed());
    }

    private void refuse() {
        page.line().say(Phrase.of("instances.files.noText"));
    }

    private void open(String path, String text) {
        if (editor.isPresent()) {
            return;
        }
        Runnable back =
                () -> {
                    if (canClose()) {
                        close();
                    }
                };
        known = new Content.Text(text);
        page.question().dismiss();
        Runnable save = () -> editor.ifPresent(open -> save(path, known, open.text()));
        editor =
                TextEditor.of(path, text, messages, back, () -> page.question().beforeChange(save));
        editor.ifPresentOrElse(
                opened -> {
                    page.show().accept(Optional.of(opened.node()));
                    page.line().say(Phrase.verbatim(""));
                    opened.focus();
                },
                this::refuse);
    }

    /// Returns whether the editor can be closed. With unsaved edits, warns and returns false; a
    /// second call without further edits returns true.
    boolean canClose() {
        boolean kept = editor.map(TextEditor::canBeLeft).orElse(true);
        if (!kept) {
            page.line().say(Phrase.of("instances.files.unsaved"));
        }
        return kept;
    }

    /// Returns whether the open text differs from the file.
    boolean isUnsaved() {
        return editor.filter(open -> !known.equals(new Content.Text(open.text()))).isPresent();
    }

    private void close() {
        page.question().dismiss();
        editor = Optional.empty();
        page.show().accept(Optional.empty());
    }

    /// Saves the text. If the file was changed concurrently, only warns; saving again overwrites
    /// it.
    private void save(String path, Content before, String text) {
        tasks.start(
                "write a file",
                shown,
                () -> TextFile.replace(files, path, before, text),
                other ->
                        other.ifPresentOrElse(
                                theirs -> {
                                    known = theirs;
                                    page.line().say(Phrase.of("instances.files.changed"));
                                },
                                () -> saved(text)),
                page.failed());
    }

    /// Closes the editor after a save, unless the user edited the text during the upload.
    private void saved(String text) {
        known = new Content.Text(text);
        if (!isUnsaved()) {
            close();
        }
    }
}
