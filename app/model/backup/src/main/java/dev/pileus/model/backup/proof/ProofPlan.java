package dev.pileus.model.backup.proof;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests the chosen archives of instances. Succeeds only if all that was asked for has passed its
/// check or has started from an archive of one moment, and nothing is left behind.
public final class ProofPlan implements PlannedChange {
    private static final int NAMED = 10;

    private final BackupChoice choice;

    /// Those that hold the tested instances, the newest first; at least one.
    private final List<StoredBackup> backups;

    private final ProofRequest request;
    private final ScratchOwner owner;
    private final ScratchProject project;
    private final List<InstanceTrial> trials;
    private final List<Remark> obstacles;
    private final InstantSource time;
    private volatile Runnable ended = () -> {};

    ProofPlan(TrialPlanner planner, ScratchOwner owner, InstantSource time) {
        this.owner = owner;
        this.time = time;
        choice = planner.choice();
        request = planner.request();
        project = planner.project();
        trials =
                choice.items().stream()
                        .filter(one -> one.kind() == BackupItem.Kind.INSTANCE)
                        .filter(one -> request.scope().includes(one.project(), one.name()))
                        .map(planner::plan)
                        .toList();
        var byName = new TreeMap<String, StoredBackup>(Comparator.reverseOrder());
        trials.stream()
                .map(trial -> choice.backupOf(trial.item()))
                .forEach(backup -> byName.put(backup.name(), backup));
        backups = trials.isEmpty() ? List.of(choice.backup()) : List.copyOf(byName.values());
        obstacles =
                trials.isEmpty()
                        ? List.of(Remark.danger("proof.none", ids()))
                        : planner.obstacles();
    }

    private List<BackupItem> items() {
        return trials.stream().map(InstanceTrial::item).toList();
    }

    private Phrase ids() {
        return Phrase.firstOf(backups.stream().map(StoredBackup::id).toList(), 3, ", ");
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return new PlanSheet(
                messages.text(Phrase.of("proof.plan.title", ids())),
                messages.text(
                        Phrase.of(
                                "proof.plan.subtitle",
                                new Phrase.FullMoment(backups.getFirst().startedAt()),
                                project.name())),
                List.of(),
                List.of(
                        messages.text("plan.subject"),
                        messages.text("plan.action"),
                        "",
                        messages.text("restore.plan.details"),
                        ""),
                trials.stream().map(trial -> row(trial, messages)).toList(),
                "",
                "",
                Stream.concat(obstacles().stream(), cautions().stream()).toList(),
                "",
                new PlanSheet.Approval(
                        messages.text("proof.plan.run"), obstacles().isEmpty(), false, ""));
    }

    private static PlanSheet.Row row(InstanceTrial trial, Messages messages) {
        var obstacle = trial.obstacle();
        var action = trial.command().isEmpty() ? "proof.step.start" : "proof.step.check";
        return new PlanSheet.Row(
                trial.item().label(),
                trial.item().label(),
                messages.text(obstacle.isPresent() ? "proof.step.impossible" : action),
                "",
                obstacle.map(messages::text).orElse(trial.command()),
                "",
                obstacle.isPresent() ? Tone.DANGER : Tone.OK);
    }

    @Override
    public List<String> identities() {
        return backups.stream().map(StoredBackup::identity).toList();
    }

    @Override
    public List<Remark> obstacles() {
        return obstacles;
    }

    @Override
    public List<Remark> cautions() {
        var all = new ArrayList<>(gaps());
        if (backups.size() > 1) {
            all.addAll(choice.origins(items()));
        }
        trials.stream()
                .flatMap(trial -> trial.findings().stream())
                .filter(one -> one.tone() != Tone.DANGER)
                .distinct()
                .forEach(all::add);
        note(all, "proof.note.privileged", one -> isPrivileged(one.definition()));
        note(
                all,
                "proof.note.unprivileged",
                one -> isPrivileged(one.source()) && !request.privileged());
        note(
                all,
                "proof.note.disks",
                one -> disks(one.source()) > disks(one.definition()) && one.obstacle().isEmpty());
        note(
                all,
                "proof.note.unchecked",
                trial -> trial.command().isEmpty() && !trial.needsCheck());
        note(all, "proof.note.readiness", one -> one.readiness().isPresent());
        var used =
                trials.stream()
                        .flatMap(one -> one.imports().keySet().stream())
                        .map(BackupItem::label)
                        .collect(Collectors.toSet());
        var unused =
                choice.items().stream()
                        .map(BackupItem::label)
                        .filter(one -> !used.contains(one))
                        .toList();
        if (!unused.isEmpty()) {
            all.add(Remark.neutral("proof.note.untested", ItemTitles.of(unused, NAMED)));
        }
        return all;
    }

    private static boolean isPrivileged(Instance instance) {
        return Flags.isOn(instance.setting(Isolation.PRIVILEGED));
    }

    private static long disks(Instance instance) {
        return instance.expandedDevices().values().stream()
                .filter(device -> "disk".equals(device.get("type")))
                .count();
    }

    private void note(List<Remark> all, String key, Predicate<InstanceTrial> applies) {
        var names = trials.stream().filter(applies).map(one -> one.item().label()).toList();
        if (!names.isEmpty()) {
            all.add(Remark.caution(key, Phrase.firstOf(names, NAMED, ", ")));
        }
    }

    /// Returns what was asked for and cannot succeed, whatever its trial shows.
    private List<Remark> gaps() {
        var scope = request.scope();
        var items = items();
        var absent =
                Stream.concat(
                        scope.names().stream()
                                .filter(name ->
                                        items.stream().noneMatch(one -> one.name().equals(name))),
                        scope.projects().stream()
                                .filter(name ->
                                        items.stream()
                                                .noneMatch(one -> one.project().equals(name))));
        var faults =
                choice.omissions().stream()
                        .filter(one -> one.reason().isFault() && mayConcern(one))
                        .toList();
        var damage =
                choice.backup().problems().stream()
                        .filter(_ -> scope.isEverything())
                        .map(problem -> new Remark(Tone.DANGER, problem));
        return Stream.of(
                        absent.map(name -> Remark.danger("proof.absent", name)),
                        damage,
                        items.stream().flatMap(this::missed),
                        unchecked().stream(),
                        BackupOmission.remarks(faults).stream())
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Remark> missed(BackupItem item) {
        return choice.missedBy(item).stream()
                .limit(1)
                .map(newer ->
                        Remark.danger(
                                "proof.missed",
                                item.label(),
                                newer.id(),
                                choice.backupOf(item).id()));
    }

    private Optional<Remark> unchecked() {
        var labels =
                trials.stream()
                        .filter(InstanceTrial::needsCheck)
                        .map(trial -> trial.item().label())
                        .toList();
        var headline = Phrase.of("proof.needsCheck", Phrase.firstOf(labels, NAMED, ", "));
        return Optional.of(new Remark(Tone.DANGER, headline, Phrase.of("proof.needsCheck.remedy")))
                .filter(_ -> !labels.isEmpty());
    }

    /// Returns whether an omission may hide a selected instance. One without a label may hide any.
    private boolean mayConcern(BackupOmission omission) {
        var label = omission.subject().split("/", -1);
        return (label.length > 1 && !label[0].isEmpty())
                ? request.scope().includes(label[0], label[1])
                : request.scope().names().isEmpty();
    }

    /// Sets what runs after the test, whatever its outcome, on the test's thread.
    public void whenEnded(Runnable listener) {
        ended = listener;
    }

    /// Returns the members that will receive instances.
    List<String> members() {
        return trials.stream()
                .filter(one -> one.obstacle().isEmpty())
                .flatMap(one -> one.imports().values().stream())
                .map(one -> one.target().member())
                .toList();
    }

    /// Returns whether the plan already shows that something will not be proven.
    public boolean leavesOut() {
        return !gaps().isEmpty() || trials.stream().anyMatch(one -> one.obstacle().isPresent());
    }

    @Override
    public Optional<Phrase> activity() {
        return Optional.of(Phrase.of("proof.plan.activity", ids()));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome =
                new ProofRun(context, progress, choice, project, time)
                        .run(owner, trials, request.limit(), gaps(), ids());
        ended.run();
        return outcome;
    }
}
