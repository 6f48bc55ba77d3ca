package dev.pileus.model.join;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.run.ArchiveReturn;
import dev.pileus.model.join.run.InstanceReturn;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.run.JoinRun;
import dev.pileus.model.join.run.MembershipTasks;
import dev.pileus.model.join.run.ServerClaim;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The plan of a join or replacement: its checks, where the data comes back from, and its steps.
///
/// @param checks the worst first; none once the server has joined
/// @param review empty if the server was not compared with the cluster
/// @param work empty if an obstacle has ended the planning
public record MembershipPlan(
        MembershipRequest request,
        List<JoinCheck> checks,
        Optional<ServerReview> review,
        Optional<JoinRun> work,
        List<Step> steps,
        boolean resumes)
        implements StepPlan {

    public MembershipPlan {
        checks = checks.stream().distinct().sorted(Comparator.comparing(JoinCheck::level)).toList();
        steps = List.copyOf(steps);
    }

    /// Returns a plan that cannot run. The plan file of an interrupted run then tells the obstacle,
    /// and not that it was tried before.
    static MembershipPlan refused(
            MembershipRequest request,
            List<JoinCheck> checks,
            Optional<JoinJournal.Entry> earlier) {
        boolean resumes =
                earlier.map(JoinJournal.Entry::intent)
                        .filter(intent ->
                                intent.replaces() == (request instanceof MembershipRequest.Replace)
                                        && intent.target().equals(request.target()))
                        .isPresent();
        return new MembershipPlan(
                request, checks, Optional.empty(), Optional.empty(), List.of(), resumes);
    }

    @Override
    public Optional<WorkClaim> claim() {
        return Optional.of(WorkClaim.of(WorkClaim.Kind.JOIN, request.target().name()));
    }

    /// Returns where each instance and volume comes back from, the worst first. That is unknown,
    /// and the list empty, while there is an obstacle.
    public List<DataReturn> data() {
        return work.filter(_ -> obstacles().isEmpty())
                .map(run -> run.intent().data())
                .orElse(List.of());
    }

    /// Returns the sentence that names the checks that have passed, if any has.
    public Optional<Remark> passed() {
        var flawed =
                checks.stream()
                        .filter(check -> check.level() != JoinCheck.Level.FINE)
                        .map(check -> check.topic().title())
                        .toList();
        var titles =
                checks.stream()
                        .map(check -> check.topic().title())
                        .filter(title -> !flawed.contains(title))
                        .distinct()
                        .toList();
        return titles.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.OK,
                                Phrase.of("joining.passed", new Phrase.Joined(", ", titles))));
    }

    @Override
    public String key() {
        return replaces() ? "joining.replace." : "joining.join.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(request.target().name(), request.target().server().connection());
    }

    @Override
    public List<Remark> obstacles() {
        return checks.stream().filter(JoinCheck::isObstacle).map(JoinCheck::remark).toList();
    }

    @Override
    public List<Remark> cautions() {
        var cautions =
                new ArrayList<>(
                        checks.stream()
                                .map(JoinCheck::remark)
                                .filter(remark -> remark.tone() == Tone.CAUTION)
                                .toList());
        if (removes()) {
            cautions.add(Remark.neutral("joining.note.host"));
        }
        if (data().stream()
                .anyMatch(data ->
                        data.origin() == Origin.DISK
                                && data.item().type() == DataItem.Type.VOLUME)) {
            cautions.add(Remark.neutral("joining.note.volumes"));
        }
        return cautions;
    }

    @Override
    public List<Remark> verdicts() {
        var verdicts = new ArrayList<Remark>();
        if (resumes) {
            verdicts.add(Remark.neutral("joining.note.resumes"));
        }
        if (replaces() && !data().isEmpty() && data().stream().noneMatch(DataReturn::losesData)) {
            verdicts.add(DataReturn.summary(data()));
        }
        passed().ifPresent(verdicts::add);
        return verdicts;
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<Effect>();
        erased().forEach(disk ->
                effects.add(
                        Effect.of(
                                Effect.Kind.DATA_LOST,
                                Affected.Type.DISK.named(disk),
                                "effect.erased")));
        data().forEach(data -> effect(data).ifPresent(effects::add));
        if (removes()) {
            effects.add(
                    Effect.of(
                            Effect.Kind.NOTE,
                            Affected.Type.MEMBER.named(request.target().name()),
                            "joining.effect.removed"));
        }
        return effects;
    }

    private Optional<Effect> effect(DataReturn data) {
        var subject = data.item().affected();
        if (data.losesData()) {
            return Optional.of(
                    data.origin() == Origin.BACKUP
                            ? Effect.of(Effect.Kind.DATA_LOST, subject, "joining.effect.restored")
                                    .because(Phrase.of("joining.effect.source", data.source()))
                            : Effect.of(Effect.Kind.DATA_LOST, subject, "effect.lost")
                                    .destroying(data.item().identity().stream().toList())
                                    .because(
                                            Phrase.of(
                                                    usesBackups()
                                                            ? "joining.effect.noCopy"
                                                            : "joining.effect.noBackups")));
        }
        if (data.item().power() == DataItem.Power.RUNNING && !data.starts()) {
            return Optional.of(
                    Effect.stopped(subject).because(Phrase.of("joining.effect.lostVolume")));
        }
        return data.starts() && !replaces()
                ? Optional.of(Effect.restarts(subject))
                : Optional.empty();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        var statements = new ArrayList<Phrase>();
        if (removes()) {
            statements.add(Phrase.of("joining.confirm.off", request.target().name()));
        }
        if (review.isPresent() && data().stream().anyMatch(DataReturn::losesData)) {
            statements.add(Phrase.of("joining.confirm.loss"));
        }
        if (!erased().isEmpty()) {
            statements.add(Phrase.of("joining.confirm.erased", String.join(", ", erased())));
        }
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of(new Phrase.Joined(" ", statements));
    }

    /// Returns the disks that are formatted.
    public List<String> erased() {
        return review.map(MembershipPlan::erased).orElse(List.of());
    }

    private static List<String> erased(ServerReview review) {
        return review.pools().stream().flatMap(pool -> pool.erased().stream()).toList();
    }

    @Override
    public List<String> identities() {
        return work.flatMap(run -> review.map(reviewed -> identities(run.intent(), reviewed)))
                .orElse(List.of());
    }

    /// Includes what each erased disk holds, so that a disk which has been filled since is not
    /// erased.
    static List<String> identities(JoinIntent intent, ServerReview review) {
        var disks = erased(review).stream().map(review.server().host()::identity);
        return Stream.concat(intent.origins().stream(), disks).toList();
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        var rows = new ArrayList<PlanSheet.Row>();
        for (var data : data()) {
            var action =
                    replaces() || data.losesData()
                            ? Phrase.of("joining.row.from", data.source())
                            : Phrase.of("joining.row.kept", data.item().pool());
            rows.add(
                    new PlanSheet.Row(
                            data.item().id(),
                            data.item().title(),
                            messages.text(action),
                            "",
                            messages.text(Phrase.of("joining.row.loss", data.loss())),
                            "",
                            data.tone()));
        }
        if (obstacles().isEmpty()) {
            rows.addAll(StepPlan.super.rows(messages));
        }
        return rows;
    }

    @Override
    public String effectHead() {
        return "restore.plan.details";
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean isRetryable() {
        return true;
    }

    /// One instance, volume or forward that fails does not keep the others down, unless their
    /// recovery needs it.
    @Override
    public boolean goesOnAfterFailure(Step failed) {
        return concernsOneItem(failed)
                && !(failed.task() instanceof ArchiveReturn(var run, var item, _)
                        && run.intent().isNeededByDisks(item));
    }

    private static boolean concernsOneItem(Step step) {
        return switch (step.task()) {
            case ArchiveReturn _,
                    InstanceReturn.MoveBack _,
                    InstanceReturn.Start _,
                    MembershipTasks.AddForward _ ->
                    true;
            default -> false;
        };
    }

    @Override
    public Phrase failure(Step step) {
        return Phrase.of("joining.failed", step.subject(), step.action());
    }

    @Override
    public Remark result() {
        var summary = DataReturn.summary(data());
        return summary.tone() == Tone.OK
                ? StepPlan.super.result()
                : new Remark(
                        Tone.CAUTION,
                        text("done"),
                        Phrase.of(
                                "joining.result.losses",
                                Phrase.firstOf(
                                        data().stream()
                                                .filter(data ->
                                                        data.losesData() || data.mayBeEmpty())
                                                .map(data -> data.item().title())
                                                .toList(),
                                        8,
                                        ", ")));
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return work.map(run -> run.journal().file())
                .filter(Files::exists)
                .map(file ->
                        new Remark(
                                Tone.CAUTION,
                                text("unfinished"),
                                Phrase.of("joining.unfinished.detail", file.toString())));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var journal = work.orElseThrow().journal();
        try {
            return journal.exclusively(() -> runAndForget(context, progress, journal));
        } catch (FailedException unusable) {
            return Outcome.failed(List.of(new Remark(Tone.DANGER, unusable.words())));
        }
    }

    private Outcome runAndForget(StepContext context, Progress progress, JoinJournal journal) {
        var outcome = StepPlan.super.run(context, progress);
        if (outcome.isDone()) {
            journal.close();
        } else {
            journal.finish(
                    steps.stream()
                            .filter(step ->
                                    concernsOneItem(step)
                                            && PlanSheet.State.DONE.equals(
                                                    outcome.states().get(step)))
                            .map(MembershipSteps::id)
                            .toList());
            new ServerClaim(work.orElseThrow()).release();
        }
        return outcome;
    }

    private boolean removes() {
        return steps.stream().anyMatch(step -> step.task() instanceof MembershipTasks.Remove);
    }

    private boolean usesBackups() {
        return work.map(run -> run.intent().backups()).isPresent();
    }

    private boolean replaces() {
        return request instanceof MembershipRequest.Replace;
    }
}
