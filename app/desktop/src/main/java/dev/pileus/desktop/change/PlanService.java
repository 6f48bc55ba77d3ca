package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.briefing.ResultBriefings;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.planfile.PlanApplication;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Plans requests, shows them for confirmation, runs them in the background and reports their
/// outcome. The dialog closes when a change starts; the activity pane shows its progress and a
/// notice its outcome. Use on the FX thread only.
public final class PlanService {
    private static final Logger LOG = LoggerFactory.getLogger(PlanService.class);

    private final Shell shell;
    private final ShownCluster cluster;
    private final PlanActivity activity;
    private final HeldRestores heldRestores;
    private final Tasks tasks;
    private final ClusterConnection connection;
    private final WindowPlanning planning;
    private final PlanRunner runner;
    private final Runnable refresh;
    private final Lifetime lifetime;
    private final RunningPlans running = new RunningPlans();
    private final PlanNotices notices;

    /// The lifetime that owns the running changes. Never closed, so that they finish even if the
    /// user switches to another cluster.
    private final Lifetime work = new Lifetime();

    private final List<Consumer<PlannedChange>> successListeners = new ArrayList<>();
    private final List<Consumer<Subject>> endListeners = new ArrayList<>();
    private Runnable idle = () -> {};
    private PlanSaver saver = (_, _, _) -> {};

    /// Creates the plan service for one connection.
    ///
    /// @param refresh reloads the cluster; called after each change
    /// @param lifetime ends when the cluster is no longer shown
    public PlanService(
            Shell shell,
            ShownCluster cluster,
            Activity activity,
            Tasks tasks,
            Sources sources,
            Runnable refresh,
            Lifetime lifetime) {
        this.shell = shell;
        this.cluster = cluster;
        this.activity = new PlanActivity(activity, shell, cluster.image(), lifetime, work);
        this.heldRestores = new HeldRestores(activity, lifetime);
        this.tasks = tasks;
        this.connection = sources.connection();
        this.planning = new WindowPlanning(shell, cluster, tasks, sources, lifetime);
        this.runner = PlanRunner.of(connection);
        this.refresh = refresh;
        this.lifetime = lifetime;
        this.notices = new PlanNotices(shell, running, cluster.image(), lifetime);
    }

    /// Returns what a form reads a request's needs from.
    public Sources sources() {
        return planning.sources();
    }

    public void propose(PlanRequest request) {
        propose(Proposal.of(request));
    }

    /// Opens the plan dialog, unless the connection is read-only. The plan is recomputed whenever
    /// the cluster changes. If a change to the same entity is running, shows that change instead.
    public void propose(Proposal proposal) {
        planning.read(
                proposal,
                this::refuseIfReadOnly,
                read -> propose(read.request(), planning.options(read)));
    }

    /// Opens the plan dialog for a plan file.
    public void propose(PlanApplication application, PlanFacts facts) {
        var request = application.saved().request();
        propose(request, List.of(planning.option(application, request, facts)));
    }

    /// Sets what the dialog's Save button does.
    public void saveWith(PlanSaver files) {
        saver = files;
    }

    /// Reports each change that succeeds while the cluster is shown.
    public void onSuccess(Consumer<PlannedChange> listener) {
        successListeners.add(listener);
    }

    /// Reports the subject of each change that ends while the cluster is shown, also by a failure.
    public void onEnd(Consumer<Subject> listener) {
        endListeners.add(listener);
    }

    Tasks tasks() {
        return tasks;
    }

    PlanSaver saver() {
        return saver;
    }

    private void propose(PlanRequest request, List<PlanOption> options) {
        propose(job(request, options));
    }

    private PlanJob job(PlanRequest request, List<PlanOption> options) {
        return request.plansRemainder()
                ? new PlanJob(request.subject(), options, false)
                : resumable(request.subject(), options, false);
    }

    /// Opens the plan dialog for a database repair. A repair has no change request, since it is
    /// based on what the wizard has read from the members' disks.
    public void propose(Subject subject, PlannedChange repair) {
        propose(resumable(subject, repair));
    }

    /// Returns the job of a repair, whose retry skips the completed steps.
    private PlanJob resumable(Subject subject, PlannedChange repair) {
        var option =
                new PlanOption(Phrase.verbatim(""), () -> repair)
                        .retriedBy((_, done) ->
                                start(resumable(subject, repair), repair, confirmed(repair), done));
        return new PlanJob(subject, List.of(option), false);
    }

    private void propose(PlanJob job) {
        if (!refuseIfReadOnly()) {
            running.of(job.subject())
                    .ifPresentOrElse(
                            other -> show(other.job(), Optional.of(other.run())),
                            () -> show(job, Optional.empty()));
        }
    }

    public void run(PlanRequest request) {
        run(Proposal.of(request));
    }

    /// Runs a request without confirmation; does nothing if nothing would change. Shows the plan
    /// dialog instead if the runner needs the consent of the user, as on a production cluster.
    public void run(Proposal proposal) {
        planning.read(
                proposal,
                this::refuseIfReadOnly,
                read -> {
                    var options = planning.options(read);
                    planning.plan(options.getFirst(), plan -> run(read, options, plan));
                });
    }

    private void run(Proposal proposal, List<PlanOption> options, PlannedChange plan) {
        if (plan.isEmpty() && plan.obstacles().isEmpty()) {
            return;
        }
        if (needsReview(plan)) {
            propose(proposal);
        } else if (!refuseIfReadOnly()) {
            // A retry of work that other consoles can overtake must be planned and shown anew.
            var job =
                    plan.claim().isPresent()
                            ? job(proposal.request(), options)
                            : resumable(proposal.request().subject(), options, false);
            start(job, plan, Consent.NONE, Set.of());
        }
    }

    /// Returns whether the runner wants consent, or the plan loses or changes data.
    private boolean needsReview(PlannedChange plan) {
        return !runner.refusals(plan, Consent.NONE).isEmpty()
                || plan.effects(cluster.image().get()).stream()
                        .anyMatch(effect -> effect.kind().concernsData());
    }

    /// Returns a job whose retry skips the completed steps. A retry reruns the same plan, except
    /// that an undo is planned anew from the cluster's current state.
    private PlanJob resumable(Subject subject, List<PlanOption> options, boolean undoes) {
        var retried =
                options.stream()
                        .map(option ->
                                option.retriedBy((shown, done) -> {
                                    var job = resumable(subject, options, undoes);
                                    planning.plan(
                                            undoes
                                                    ? option
                                                    : option.repeating(
                                                            subject, shown, cluster.image()::get),
                                            plan -> start(job, plan, confirmed(shown), done));
                                }));
        return new PlanJob(subject, retried.toList(), undoes);
    }

    private void show(PlanJob job, Optional<PlanRun> execution) {
        shell.dialog()
                .set(Optional.of(new PlanDialog(this, shell, cluster.image(), job, execution)));
    }

    /// Returns whether a running change affects the entity or, for a multiple selection, any entity
    /// in it.
    public boolean isChanging(Subject subject) {
        return running.concerns(subject);
    }

    /// Returns whether a change of this type is running.
    public ObservableValue<Boolean> runs(Class<? extends PlannedChange> type) {
        return running.includes(type);
    }

    /// Returns the changes that are running, oldest first.
    public List<PlannedChange> runningChanges() {
        return running.changes();
    }

    /// Returns the outcome of the latest change to an entity; empty if there was none or it is
    /// still running.
    public Optional<Outcome> lastOutcome(Subject subject) {
        return running.latest(subject)
                .flatMap(execution -> execution.status().getValue().outcome());
    }

    /// Returns whether changes must be refused: the connection is read-only, which a notice then
    /// reports, or its cluster is no longer shown.
    public boolean refuseIfReadOnly() {
        return refuseIfUnauthorized(Consent.NONE.onProduction());
    }

    /// Works as [#refuseIfReadOnly], and also refuses if a production mark is not confirmed.
    public boolean refuseIfUnauthorized(Consent consent) {
        if (lifetime.hasEnded()) {
            // Refuses the change without a message: the user has switched clusters and then clicked
            // an action, such as Undo, on a notice left from this one.
            return true;
        }
        var refusals = runner.refusals(consent);
        refusals.forEach(refusal -> shell.tell(Tone.CAUTION, refusal.headline()));
        return !refusals.isEmpty();
    }

    /// Returns the consent given in the dialog, whose button is disabled until its check box is
    /// ticked.
    private Consent confirmed(PlannedChange shown) {
        return productionQuestion().isPresent()
                ? Consent.to(shown).onProduction()
                : Consent.to(shown);
    }

    void runConfirmed(PlanJob job, PlannedChange shown, String reason) {
        start(job, shown, confirmed(shown).because(reason), Set.of());
    }

    /// Runs a plan in the background, shows it in the activity pane, and reports its outcome.
    ///
    /// @param done the rows that an earlier attempt has completed
    private void start(PlanJob job, PlannedChange change, Consent consent, Set<Object> done) {
        var subject = job.subject();
        var image = cluster.image().get();
        var started = running.add(job.startedIn(image), new PlanRun(change, done));
        notices.started(subject);
        activity.show(started);
        heldRestores.follow(started);
        tasks.start(
                "carry out a plan for " + subject.name(),
                work,
                () -> runner.run(change, consent.basedOn(image), started.run()),
                result -> ended(started, job.undoes() ? result.asUndo() : result),
                failure -> {
                    LOG.error("The plan for {} broke off", subject.name(), failure);
                    ended(started, brokenOff(subject));
                });
    }

    /// Asks a running change to stop before its next step.
    ///
    /// @param work the id of the change in the activity pane
    /// @return false if no running change has this id
    public boolean stop(String work) {
        var found = running.withId(work);
        found.ifPresent(plan -> plan.run().stop());
        return found.isPresent();
    }

    /// Sets the progress of an entity's running change from an outside source, such as a server
    /// operation. Does nothing if no change is running.
    ///
    /// @param share 0 to 1; negative while unknown
    public void tell(Subject subject, Phrase what, double share) {
        running.of(subject).ifPresent(plan -> plan.run().tell(what, share));
    }

    private static Outcome brokenOff(Subject subject) {
        var remark =
                new Remark(
                        Tone.DANGER,
                        Phrase.of("plan.result.unexpected", subject.name()),
                        Phrase.of("plan.result.unexpected.detail"));
        return Outcome.failed(List.of(remark));
    }

    private void ended(RunningPlans.RunningPlan plan, Outcome result) {
        running.remove(plan);
        plan.run().end(result);
        if (lifetime.hasEnded()) {
            notices.tellUnseen(connection.connection().name(), result);
            if (isIdle()) {
                idle.run();
            }
            return;
        }
        cluster.addFailed(ResultBriefings.down(result));
        refresh.run();
        endListeners.forEach(listener -> listener.accept(plan.job().subject()));
        if (result.isDone()) {
            notices.succeeded(plan.run().original());
            successListeners.forEach(listener -> listener.accept(plan.run().original()));
        }
        if (!(shell.dialog().get().orElse(null) instanceof PlanDialog dialog
                && dialog.shows(plan.run()))) {
            notices.tell(report(plan.job(), plan.run()));
        }
    }

    private PlanNotices.Report report(PlanJob job, PlanRun ended) {
        return new PlanNotices.Report(
                job,
                ended.original(),
                ended.status().get().outcome().orElseThrow(),
                next -> follow(job, next),
                () -> show(job, Optional.of(ended)));
    }

    /// Returns whether no change is running.
    public boolean isIdle() {
        return running.isEmpty();
    }

    /// Runs a listener as soon as no change is running. Call only after the user has left the
    /// cluster; no change may start afterwards.
    public void whenIdle(Runnable listener) {
        idle = listener;
        if (isIdle()) {
            listener.run();
        }
    }

    /// Runs or proposes the follow-up to a finished change, such as its undo, that the user chose
    /// in the plan dialog.
    void follow(PlanJob job, PlanRun ended, FollowUp next) {
        notices.follow(report(job, ended), () -> follow(job, next));
    }

    private void follow(PlanJob ended, FollowUp next) {
        var option =
                ended.options().getFirst().followedBy(ended.subject(), next, cluster.image()::get);
        var job = resumable(ended.subject(), List.of(option), next.isUndo());
        planning.plan(option, plan -> startOrPropose(job, plan));
    }

    private void startOrPropose(PlanJob job, PlannedChange plan) {
        if (needsReview(plan)) {
            propose(job);
        } else if (!refuseIfReadOnly()) {
            start(job, plan, Consent.NONE, Set.of());
        }
    }

    /// Returns the confirmation text for changing a production cluster; empty for other clusters.
    public Optional<Phrase> productionQuestion() {
        var name = shell.clusters().openName().orElse(connection.connection().name());
        return connection.mark().isProduction()
                ? Optional.of(Phrase.of("plan.production", name))
                : Optional.empty();
    }
}
