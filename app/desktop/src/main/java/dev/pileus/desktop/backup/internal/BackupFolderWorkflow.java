package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Asks for a folder whose backups are to be shown.
final class BackupFolderWorkflow extends FormWorkflow {
    private final FolderInput folder = new FolderInput("");
    private final Consumer<Path> finished;

    BackupFolderWorkflow(Tasks tasks, Consumer<Path> finished) {
        super(tasks, Phrase.of("backups.folder.title"), Phrase.of("backups.open"));
        this.finished = finished;
        watch(List.of(folder.text()));
    }

    @Override
    protected void fill(Form form) {
        folder.addTo(form, "backups.folder.source");
    }

    @Override
    protected boolean isComplete() {
        return folder.path().isPresent();
    }

    @Override
    protected void finish() {
        finished.accept(folder.path().orElseThrow());
    }
}
