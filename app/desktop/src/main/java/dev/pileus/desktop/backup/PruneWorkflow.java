package dev.pileus.desktop.backup;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.backup.job.PruneRequest;
import dev.pileus.model.text.Phrase;
import java.util.function.Consumer;

/// Asks how many backups to keep. The plan that follows is the preview.
final class PruneWorkflow extends FormWorkflow {
    private final ClusterContext context;
    private final String folder;
    private final RetentionInputs retention;
    private final Consumer<Proposal> finished;

    PruneWorkflow(
            ClusterContext context,
            String folder,
            RetentionInputs retention,
            Consumer<Proposal> finished) {
        super(context.tasks(), Phrase.of("backups.prune.title"), Phrase.of("wizard.plan"));
        this.context = context;
        this.folder = folder;
        this.retention = retention;
        this.finished = finished;
        watch(retention.inputs());
    }

    @Override
    protected void fill(Form form) {
        retention.addTo(form.explanation(Phrase.of("backups.prune.detail", folder)));
    }

    @Override
    protected boolean isComplete() {
        return retention.policy().filter(policy -> !policy.keepsAll()).isPresent();
    }

    @Override
    protected void finish() {
        var request = new PruneRequest(folder, retention.policy().orElseThrow());
        var reader = RequestReader.of(context);
        await(Phrase.of("backups.reading"), () -> reader.apply(request), finished);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
