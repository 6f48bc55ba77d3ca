package dev.pileus.desktop.change;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The plan dialog as an overlay of the window; its nodes are rebuilt when the language changes.
final class PlanDialog implements Content, PlanDialogHost {
    private final PlanService service;
    private final Shell shell;
    private final ObservableValue<ClusterImage> image;
    private final PlanJob job;
    private final Optional<PlanRun> execution;
    private final Optional<Content> covered;
    private Optional<PlannedChange> shown = Optional.empty();

    /// Creates the dialog for a proposed, running or finished change.
    ///
    /// @param execution the running or finished run to show; empty if there is none yet
    PlanDialog(
            PlanService service,
            Shell shell,
            ObservableValue<ClusterImage> image,
            PlanJob job,
            Optional<PlanRun> execution) {
        this.service = service;
        this.shell = shell;
        this.image = image;
        this.job = job;
        this.execution = execution;
        covered = shell.dialog().get().filter(open -> !(open instanceof PlanDialog));
    }

    boolean shows(PlanRun run) {
        return execution.equals(Optional.of(run));
    }

    @Override
    public Optional<Content> covered() {
        return covered;
    }

    @Override
    public Node open(Messages messages, Lifetime drawn) {
        return Screens.PLAN_DIALOG.open(
                messages,
                new PlanDialogController(
                        messages, job.options(), execution, image, this, service.tasks(), drawn));
    }

    @Override
    public Optional<PlannedChange> shown() {
        return shown;
    }

    @Override
    public void shown(PlannedChange change) {
        shown = Optional.of(change);
    }

    @Override
    public void run(PlannedChange change, String reason) {
        close();
        service.runConfirmed(job, change, reason);
    }

    @Override
    public Optional<Phrase> productionQuestion() {
        return service.productionQuestion();
    }

    @Override
    public void follow(FollowUp next) {
        close();
        service.follow(job, execution.orElseThrow(), next);
    }

    @Override
    public void propose(PlanRequest remedy) {
        service.propose(remedy);
    }

    /// The remedy for the losses of a forced removal is a wizard, since its request needs a server.
    @Override
    public Optional<WindowNotice.Choice> remedy(Briefing.Line line) {
        var actions = shell.actions();
        if (line.kind().equals(Optional.of(Effect.Kind.DATA_LOST))
                && actions.isEnabled(ClusterStatus.REPLACE_MEMBER, job.subject())) {
            return Optional.of(
                    new WindowNotice.Choice(
                            Phrase.of("join.do.replace"),
                            () -> actions.run(ClusterStatus.REPLACE_MEMBER, job.subject())));
        }
        return PlanDialogHost.super.remedy(line);
    }

    @Override
    public void showLog(Subject instance) {
        close();
        shell.actions().run("instance.log", instance);
    }

    @Override
    public BooleanProperty detailsOpen() {
        return shell.detailsOpen();
    }

    @Override
    public void save(PlanOption option, Consumer<Remark> result) {
        var source = option.source().orElseThrow();
        service.saver().save(source.request(), source.facts(), result);
    }

    @Override
    public void close() {
        shell.closeDialog();
    }

    @Override
    public void goBack() {
        shell.dialog().set(covered);
    }
}
