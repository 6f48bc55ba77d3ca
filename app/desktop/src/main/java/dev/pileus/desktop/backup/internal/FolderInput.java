package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.exports.TypedPath;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The field for a folder of backups.
record FolderInput(StringProperty text) {

    FolderInput(String initial) {
        this(new SimpleStringProperty(initial));
    }

    Optional<Path> path() {
        return TypedPath.parse(text.get()).map(Path::normalize);
    }

    void addTo(Form form, String hintKey) {
        form.section(Phrase.of("backups.folder"))
                .folder("backup-folder", text)
                .note(
                        () ->
                                path().isPresent() || text.get().isBlank()
                                        ? Note.neutral(hintKey)
                                        : Note.danger("backups.folder.path"),
                        text);
    }
}
