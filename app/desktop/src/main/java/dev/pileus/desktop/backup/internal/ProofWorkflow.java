package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.backup.internal.BackupFolder;
import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.BackupSummary;
import dev.pileus.model.backupjob.internal.BackupJob;
import dev.pileus.model.proof.internal.ProofPlan;
import dev.pileus.model.proof.internal.ProofRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Asks which instances of a backup to test, and with which command.
final class ProofWorkflow extends FormWorkflow {
    private final ClusterContext context;
    private final BackupJob job;
    private final BackupSummary backup;
    private final Consumer<ProofPlan> finished;
    private final StringProperty names = new SimpleStringProperty("");
    private final StringProperty command = new SimpleStringProperty("");
    private final BooleanProperty privileged = new SimpleBooleanProperty();

    ProofWorkflow(
            ClusterContext context,
            BackupJob job,
            BackupSummary backup,
            Consumer<ProofPlan> finished) {
        super(context.tasks(), Phrase.of("proof.title"), Phrase.of("wizard.plan"));
        this.context = context;
        this.job = job;
        this.backup = backup;
        this.finished = finished;
        watch(List.of(names, command, privileged));
    }

    @Override
    protected void fill(Form form) {
        var taken = new Phrase.FullMoment(backup.startedAt());
        form.explanation(Phrase.of("proof.detail", taken, backup.cluster()))
                .section(Phrase.of("proof.names"))
                .text("proof-names", names, Phrase.of("backups.scope.names.prompt"))
                .section(Phrase.of("proof.command"))
                .code("proof-command", command, Phrase.of("proof.command.prompt"))
                .note(Phrase.of("proof.command.note"))
                .tick("proof-privileged", Phrase.of("proof.privileged"), privileged);
    }

    @Override
    protected boolean isComplete() {
        return true;
    }

    @Override
    protected void finish() {
        var request =
                new ProofRequest(
                        new BackupScope(List.of(), ScopeInputs.words(names.get())),
                        command.get().strip(),
                        ProofRequest.LIMIT,
                        "",
                        "",
                        privileged.get());
        var image = context.image();
        await(
                Phrase.of("backups.planning"),
                () ->
                        ProofPlan.prepare(
                                BackupFolder.readOne(backup.directory()),
                                request,
                                context.server(),
                                image,
                                job.configuration(),
                                job.clock()),
                finished);
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
