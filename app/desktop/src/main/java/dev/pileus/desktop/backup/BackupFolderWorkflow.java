package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Asks for a folder or repository whose backups are to be shown.
final class BackupFolderWorkflow extends FormWorkflow {
    private final StoreInput store;
    private final Consumer<String> finished;

    BackupFolderWorkflow(Tasks tasks, Path configuration, Consumer<String> finished) {
        super(tasks, Phrase.of("backups.folder.title"), Phrase.of("backups.open"));
        this.finished = finished;
        store = new StoreInput(configuration, StoreInput.Purpose.READ, "");
        watch(store.inputs());
    }

    @Override
    protected void fill(Form form) {
        store.addTo(form);
    }

    @Override
    protected boolean isComplete() {
        return store.isComplete();
    }

    @Override
    protected void finish() {
        store.check(this::await, this::fail, finished);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
