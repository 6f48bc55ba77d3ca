package dev.pileus.model.internal.backup.run;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StoragePool;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.pause.InterruptionTarget;
import dev.pileus.model.internal.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.internal.backup.run.CaptureGroup.Disk;
import dev.pileus.model.internal.backup.run.Consistency.Mode;
import dev.pileus.model.internal.backup.run.ScopeContents.Attachment;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.Capture;
import dev.pileus.model.internal.backup.store.Capture.Method;
import dev.pileus.model.internal.backup.store.ItemTitles;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides how each archive of a backup is read. Sends no request.
final class CapturePlan {
    private static final Set<String> ATOMIC_DRIVERS = Set.of("btrfs", "zfs", "lvm", "ceph");
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);

    private final ScopeContents inventory;
    private final Consistency options;
    private final Map<String, List<Attachment>> attachments;
    private final Set<String> atomicPools;
    private final Set<String> cramped;
    private final Set<String> obscured;
    private final List<CaptureGroup> groups = new ArrayList<>();
    private final Map<String, Disk> disks = new HashMap<>();
    private final Map<String, Phrase> refused = new HashMap<>();
    private final List<Remark> remarks = new ArrayList<>();
    private final List<ShutdownLimit> shutdowns = new ArrayList<>();

    /// Plans all candidates.
    ///
    /// @param cramped the labels of those whose member has no room to export a further snapshot
    /// @param obscured the labels of the volumes whose users may be hidden
    CapturePlan(
            ScopeContents inventory,
            List<BackupCandidate> candidates,
            Consistency options,
            Set<String> cramped,
            Set<String> obscured) {
        this.obscured = obscured;
        this.cramped = cramped;
        this.inventory = inventory;
        this.options = options;
        this.attachments = inventory.attachments();
        this.atomicPools =
                inventory.pools().stream()
                        .filter(pool -> ATOMIC_DRIVERS.contains(pool.driver()))
                        .map(StoragePool::name)
                        .collect(Collectors.toSet());
        connected(candidates).forEach(this::plan);
        groups.forEach(group -> group.disks().forEach(disk -> disks.put(disk.label(), disk)));
        inventory.selectedInstances().stream()
                .filter(one -> !one.isUp())
                .forEach(one -> optionsOf(one, List.of()));
        warnIfUnused(options.before(), InterruptionTarget::before);
        warnIfUnused(options.after(), InterruptionTarget::after);
    }

    private void warnIfUnused(String command, Function<InterruptionTarget, String> planned) {
        var targets = groups.stream().flatMap(group -> group.targets().stream());
        if (!command.isEmpty() && targets.map(planned).noneMatch(command::equals)) {
            remarks.add(Remark.caution("backup.consistency.unused"));
        }
    }

    /// Returns the groups of all candidates that are not [#refused].
    List<CaptureGroup> groups() {
        return groups;
    }

    /// Returns, by label, why a candidate is not exported: a bad key, or a pause without snapshots.
    Map<String, Phrase> refused() {
        return refused;
    }

    List<ShutdownLimit> shutdowns() {
        return List.copyOf(shutdowns);
    }

    /// Returns what keeps an option from taking effect.
    List<Remark> remarks() {
        return remarks.stream().distinct().toList();
    }

    /// Returns the archives as they will be read, without sizes and checksums.
    List<BackupItem> expected() {
        return groups.stream()
                .flatMap(group -> group.disks().stream())
                .map(one ->
                        one.candidate().stored("archive", 0, "").read(Capture.of(one.method()), 0))
                .toList();
    }

    Method method(BackupCandidate one) {
        var disk = disks.get(one.label());
        return disk == null ? Method.RUNNING : disk.method();
    }

    boolean takesSnapshot(BackupCandidate one) {
        var disk = disks.get(one.label());
        return disk != null && disk.snapshot();
    }

    /// Partitions the candidates by the running instances that write to them.
    private List<List<BackupCandidate>> connected(List<BackupCandidate> candidates) {
        var written = new HashMap<InstanceKey, List<BackupCandidate>>();
        for (var one : candidates) {
            running(one)
                    .forEach(user ->
                            written.computeIfAbsent(InstanceKey.of(user), _ -> new ArrayList<>())
                                    .add(one));
        }
        var seen = new HashSet<String>();
        var parts = new ArrayList<List<BackupCandidate>>();
        for (var start : candidates) {
            var part = new ArrayList<BackupCandidate>();
            var open = new ArrayDeque<>(List.of(start));
            for (var one = open.poll(); one != null; one = open.poll()) {
                if (seen.add(one.label())) {
                    part.add(one);
                    running(one)
                            .forEach(user ->
                                    open.addAll(
                                            written.getOrDefault(InstanceKey.of(user), List.of())));
                }
            }
            if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return parts;
    }

    private Stream<Instance> writers(BackupCandidate one) {
        return Stream.concat(
                Stream.ofNullable(one.instance()),
                attachments.getOrDefault(one.label(), List.of()).stream()
                        .filter(use -> one.volume() != null && !one.isIso() && !use.readOnly())
                        .map(Attachment::user));
    }

    private Stream<Instance> running(BackupCandidate one) {
        return writers(one).filter(Instance::isUp);
    }

    private void plan(List<BackupCandidate> part) {
        var wishes = new LinkedHashMap<Instance, Consistency>();
        part.stream()
                .flatMap(this::running)
                .distinct()
                .forEach(user -> optionsOf(user, part).ifPresent(own -> wishes.put(user, own)));
        if (refused.containsKey(part.getFirst().label())) {
            return;
        }
        boolean interrupts = interrupts(wishes);
        var blocked = part.stream().filter(this::isBlocked).findFirst();
        if (interrupts && blocked.isPresent()) {
            var remark = blockedRemark(Tone.DANGER, blocked.get());
            remarks.add(remark);
            part.forEach(one -> refused.put(one.label(), remark.sentences()));
            return;
        }
        var targets = new ArrayList<InterruptionTarget>();
        wishes.forEach((user, own) -> {
            if (interrupts || !own.before().isEmpty() || !own.after().isEmpty()) {
                var action = interrupts ? action(user, own) : Action.NONE;
                targets.add(
                        new InterruptionTarget(
                                InstanceKey.of(user),
                                action,
                                own.before(),
                                own.after(),
                                COMMAND_LIMIT));
            }
        });
        var limit =
                wishes.values().stream()
                        .map(Consistency::maxPause)
                        .min(Duration::compareTo)
                        .orElse(options.maxPause());
        var planned = part.stream().map(one -> disk(one, part.size(), targets)).toList();
        if (targets.isEmpty()) {
            // Nothing ties them together, so that they can be exported side by side.
            planned.forEach(one -> groups.add(new CaptureGroup(List.of(one), List.of(), limit)));
        } else {
            groups.add(new CaptureGroup(planned, targets, limit));
        }
    }

    /// Returns whether a candidate's project forbids snapshots, even to an administrator.
    private boolean isBlocked(BackupCandidate one) {
        return inventory.projects().stream()
                .filter(project -> project.name().equals(one.project()))
                .map(Project::config)
                .anyMatch(config ->
                        Flags.isOn(config.getOrDefault("restricted", ""))
                                && !"allow".equals(config.get("restricted.snapshots")));
    }

    private static Remark blockedRemark(Tone tone, BackupCandidate one) {
        return new Remark(
                tone,
                Phrase.of("backup.consistency.blocked", one.project()),
                Phrase.of("backup.consistency.blocked.remedy"));
    }

    /// Reads the keys of an instance. A bad one is reported, and refuses the given candidates.
    private Optional<Consistency> optionsOf(Instance user, List<BackupCandidate> affected) {
        var base =
                inventory.scope().includes(user)
                        ? options
                        : new Consistency(options.mode(), options.maxPauseSeconds(), "", "");
        try {
            return Optional.of(base.overriddenBy(user.expandedConfig()));
        } catch (FailedException bad) {
            var headline = Phrase.of("backup.consistency.key", label(user));
            var remark =
                    new Remark(
                            affected.isEmpty() ? Tone.CAUTION : Tone.DANGER, headline, bad.words());
            remarks.add(remark);
            affected.forEach(one -> refused.put(one.label(), remark.sentences()));
            return Optional.empty();
        }
    }

    /// An instance whose own key says `snapshot` is never interrupted, and a pause of the others
    /// alone would not give one moment.
    private boolean interrupts(Map<Instance, Consistency> wishes) {
        if (wishes.values().stream().allMatch(one -> one.mode() == Mode.SNAPSHOT)) {
            return false;
        }
        var exempt =
                wishes.entrySet().stream()
                        .filter(one -> one.getValue().mode() == Mode.SNAPSHOT)
                        .map(Map.Entry::getKey)
                        .filter(one -> one.expandedConfig().containsKey(Consistency.MODE_KEY))
                        .toList();
        exempt.forEach(one -> remarks.add(Remark.caution("backup.consistency.exempt", label(one))));
        return exempt.isEmpty();
    }

    private Action action(Instance user, Consistency own) {
        if (own.mode() != Mode.STOP || user.statusCode() == StatusCode.FROZEN) {
            return Action.PAUSE;
        }
        if (user.ephemeral()) {
            remarks.add(Remark.neutral("backup.consistency.ephemeral", label(user)));
            return Action.PAUSE;
        }
        if (Flags.isOn(user.setting("security.protection.start"))) {
            remarks.add(Remark.neutral("backup.consistency.protected", label(user)));
            return Action.PAUSE;
        }
        shutdowns.add(ShutdownLimit.forDiskWork(user));
        return Action.STOP;
    }

    private Disk disk(BackupCandidate one, int archives, List<InterruptionTarget> targets) {
        var dependentPools =
                Stream.ofNullable(one.instance())
                        .flatMap(BackupCandidate::disks)
                        .filter(disk -> Flags.isOn(disk.getOrDefault("dependent", "")))
                        .map(disk -> disk.getOrDefault("pool", ""))
                        .toList();
        boolean atomic =
                atomicPools.contains(one.pool()) && atomicPools.containsAll(dependentPools);
        var actions = targets.stream().map(InterruptionTarget::action).collect(Collectors.toSet());
        boolean written = running(one).findAny().isPresent();
        Method method;
        if (hasUnlistedUser(one)) {
            method = Method.RUNNING;
        } else if (!written || actions.equals(Set.of(Action.STOP))) {
            method = Method.STOPPED;
        } else if (actions.contains(Action.PAUSE)) {
            method = Method.PAUSED;
        } else if (isBlocked(one)) {
            remarks.add(blockedRemark(Tone.CAUTION, one));
            method = Method.RUNNING;
        } else if (!atomic) {
            method = Method.RUNNING;
        } else if (cramped.contains(one.label())) {
            remarks.add(Remark.caution("backup.consistency.cramped", ItemTitles.of(one.label())));
            method = Method.RUNNING;
        } else {
            method = archives + dependentPools.size() == 1 ? Method.SNAPSHOT : Method.SEPARATE;
        }
        var idle = writers(one).filter(user -> !user.isUp()).toList();
        boolean snapshot = written && method != Method.RUNNING;
        if (obscured.contains(one.label())) {
            // Keeps the snapshot, which is right if no hidden user exists, but promises nothing.
            remarks.add(Remark.caution("backup.consistency.obscured"));
            method = Method.RUNNING;
        }
        return new Disk(one, method, snapshot, atomic, idle);
    }

    /// Returns whether an instance uses a volume although no list shows that, as one of an
    /// unreachable member.
    private boolean hasUnlistedUser(BackupCandidate one) {
        return !one.isIso()
                && Stream.ofNullable(one.volume())
                                .flatMap(volume -> volume.usedBy().stream())
                                .filter(url -> url.matches("/1\\.0/instances/[^/]+"))
                                .count()
                        > attachments.getOrDefault(one.label(), List.of()).size();
    }

    private static String label(Instance instance) {
        return BackupCandidate.of(instance).label();
    }
}
