package dev.pileus.desktop.backup;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.text.Phrase;
import java.util.function.Consumer;

/// Asks for the store, scope and consistency of a single backup, which deletes no older one.
final class BackupWorkflow extends FormWorkflow {
    private final ClusterContext context;
    private final BackupJob job;
    private final StoreInput store;
    private final ScopeInputs scope;
    private final ConsistencyInputs consistency;
    private final Consumer<Proposal> finished;

    BackupWorkflow(
            ClusterContext context,
            BackupJob job,
            String folder,
            BackupScope scope,
            Consistency consistency,
            Consumer<Proposal> finished) {
        super(context.tasks(), Phrase.of("backups.run.title"), Phrase.of("wizard.plan"));
        this.context = context;
        this.job = job;
        store = new StoreInput(job.configuration(), StoreInput.Purpose.WRITE, folder);
        this.scope = new ScopeInputs(scope, context.image());
        this.consistency = new ConsistencyInputs(consistency);
        this.finished = finished;
        watch(store.inputs());
        watch(this.scope.inputs());
        watch(this.consistency.inputs());
    }

    @Override
    protected void fill(Form form) {
        store.addTo(form);
        scope.addTo(form);
        consistency.addTo(form);
    }

    @Override
    protected boolean isComplete() {
        return store.isComplete() && scope.scope().isPresent() && consistency.value().isPresent();
    }

    @Override
    protected void finish() {
        store.check(this::await, this::fail, this::plan);
    }

    private void plan(String location) {
        var settings =
                new BackupSettings(
                        location,
                        scope.scope().orElseThrow(),
                        "",
                        consistency.value().orElseThrow());
        var request = new BackupRequest(settings, RetentionPolicy.KEEP_ALL);
        var reader = RequestReader.of(context);
        await(Phrase.of("backups.planning"), () -> job.attempt(request, reader), finished);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
