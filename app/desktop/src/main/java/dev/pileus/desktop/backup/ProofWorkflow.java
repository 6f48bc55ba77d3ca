package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.backup.proof.BackupProof;
import dev.pileus.model.backup.proof.ProofRequest;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.Planner;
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

    private final BackupLocation from;
    private final Phrase detail;
    private final Runnable tested;
    private final Consumer<Proposal> finished;
    private final StringProperty names = new SimpleStringProperty("");
    private final StringProperty command = new SimpleStringProperty("");
    private final BooleanProperty privileged = new SimpleBooleanProperty();

    /// Creates the form.
    ///
    /// @param detail says which archives `from` names
    ProofWorkflow(
            ClusterContext context,
            BackupLocation from,
            Phrase detail,
            Runnable tested,
            Consumer<Proposal> finished) {
        super(context.tasks(), Phrase.of("proof.title"), Phrase.of("wizard.plan"));
        this.context = context;

        this.from = from;
        this.detail = detail;
        this.tested = tested;
        this.finished = finished;
        watch(List.of(names, command, privileged));
    }

    @Override
    protected void fill(Form form) {
        form.explanation(detail)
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
        var options =
                new ProofRequest(
                        new BackupScope(List.of(), ScopeInputs.words(names.get())),
                        command.get().strip(),
                        ProofRequest.LIMIT,
                        "",
                        "",
                        privileged.get());
        var request = new BackupProof(from, options);
        var image = context.image();
        var sources = context.plans().sources();
        await(
                Phrase.of("backups.planning"),
                () -> Planner.read(request, sources, image),
                facts -> {
                    request.draft(facts).whenEnded(() -> FxThread.run(tested));
                    finished.accept(Proposal.of(request).with(facts));
                });
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return WizardError.refused(failure);
    }
}
