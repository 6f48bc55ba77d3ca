package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.internal.backup.job.BackupJob;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Asks how many backups to keep. The plan that follows is the preview.
final class PruneWorkflow extends FormWorkflow {
    private final BackupJob job;
    private final Path folder;
    private final RetentionInputs retention;
    private final Consumer<Plannable> finished;

    PruneWorkflow(
            Tasks tasks,
            BackupJob job,
            Path folder,
            RetentionInputs retention,
            Consumer<Plannable> finished) {
        super(tasks, Phrase.of("backups.prune.title"), Phrase.of("wizard.plan"));
        this.job = job;
        this.folder = folder;
        this.retention = retention;
        this.finished = finished;
        watch(retention.inputs());
    }

    @Override
    protected void fill(Form form) {
        retention.addTo(form.explanation(Phrase.of("backups.prune.detail", folder.toString())));
    }

    @Override
    protected boolean isComplete() {
        return retention.policy().filter(policy -> !policy.keepsAll()).isPresent();
    }

    @Override
    protected void finish() {
        var policy = retention.policy().orElseThrow();
        await(Phrase.of("backups.reading"), () -> job.prune(folder, policy), finished);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
