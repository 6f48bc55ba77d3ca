package dev.pileus.model.backup.run;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.backup.pause.InterruptionTarget;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.backup.run.CaptureGroup.Disk;
import dev.pileus.model.backup.run.Consistency.Mode;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.Capture.Method;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.hosts.OwnHost;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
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

/// Decides how each archive of a backup is read. Sends no request.
final class CapturePlan {
    private static final Set<String> ATOMIC_DRIVERS = Set.of("btrfs", "zfs", "lvm", "ceph");
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(30);

    private final ScopeContents inventory;
    private final Consistency options;
    private final DiskWriters writers;
    private final Set<String> obscured;
    private final CaptureObstacles obstacles;
    private final List<CaptureGroup> groups = new ArrayList<>();
    private final Map<String, Disk> disks = new HashMap<>();
    private final Map<String, Phrase> refused = new HashMap<>();
    private final List<Remark> remarks = new ArrayList<>();

    /// Plans all candidates.
    ///
    /// @param cramped the labels of those whose member has no room to export a further snapshot
    /// @param obscured the labels of the volumes whose users may be hidden
    CapturePlan(
            ScopeContents inventory,
            List<BackupCandidate> candidates,
            Consistency options,
            Set<String> cramped,
            Set<String> obscured,
            OwnHost host) {
        this.obstacles = new CaptureObstacles(inventory, options, cramped, host);
        this.obscured = obscured;
        this.inventory = inventory;
        this.options = options;
        this.writers = new DiskWriters(inventory);
        writers.connected(candidates).forEach(this::plan);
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

    /// Returns, by label, why a candidate is not exported: a bad key, or an impossible pause.
    Map<String, Phrase> refused() {
        return refused;
    }

    List<ShutdownLimit> shutdowns() {
        var stopped =
                groups.stream()
                        .flatMap(group -> group.targets().stream())
                        .filter(target -> target.action() == Action.STOP)
                        .map(InterruptionTarget::key)
                        .collect(Collectors.toSet());
        return inventory.instances().stream()
                .filter(instance -> stopped.contains(InstanceKey.of(instance)))
                .map(ShutdownLimit::forDiskWork)
                .toList();
    }

    /// Returns what keeps an option from taking effect.
    List<Remark> remarks() {
        return remarks.stream().distinct().toList();
    }

    /// Returns the archives as they will be read, without sizes and checksums.
    List<BackupItem> expected() {
        return groups.stream()
                .flatMap(group -> group.disks().stream())
                .map(disk -> disk.candidate().stored("archive", 0, "").read(disk.capture(), 0))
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

    private void plan(List<BackupCandidate> part) {
        var wishes = new LinkedHashMap<Instance, Consistency>();
        part.stream()
                .flatMap(writers::running)
                .distinct()
                .forEach(user -> optionsOf(user, part).ifPresent(own -> wishes.put(user, own)));
        if (refused.containsKey(part.getFirst().label())) {
            return;
        }
        var group = group(part, wishes);
        var obstacle =
                group.interrupts()
                        ? obstacles.ofPause(group, wishes.keySet())
                        : Optional.<CaptureFault>empty();
        if (obstacle.isPresent() && group.insists() && obstacle.get().cause() != Cause.EXEMPT) {
            var remark = refusal(part, obstacle.get());
            remarks.add(remark);
            part.forEach(disk -> refused.put(disk.label(), remark.sentences()));
            return;
        }
        group = obstacle.map(group::unpaused).orElse(group);
        if (!group.interrupts()) {
            group = group.with(group.disks().stream().map(this::ifSnapshotIsPossible).toList());
        }
        if (group.targets().isEmpty()) {
            // Nothing ties them together, so that they can be exported side by side.
            for (var disk : group.disks()) {
                groups.add(group.with(List.of(disk)));
            }
        } else {
            groups.add(group);
        }
    }

    /// Returns the group as it would be captured if nothing were in the way.
    private CaptureGroup group(List<BackupCandidate> part, Map<Instance, Consistency> wishes) {
        var modes = wishes.values().stream().map(Consistency::mode).collect(Collectors.toSet());
        boolean insists = modes.contains(Mode.PAUSE) || modes.contains(Mode.STOP);
        boolean interrupts = insists || (modes.contains(Mode.AUTO) && !isOneSnapshotEnough(part));
        var targets = new ArrayList<InterruptionTarget>();
        var services = new HashSet<String>();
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
            for (var key : List.of(ApartRules.KEY, PlacementGroups.KEY)) {
                if (interrupts && !user.setting(key).isEmpty()) {
                    services.add(user.project() + "/" + user.setting(key));
                }
            }
        });
        var limit =
                wishes.values().stream()
                        .map(Consistency::maxPause)
                        .min(Duration::compareTo)
                        .orElse(options.maxPause());
        var planned = part.stream().map(disk -> disk(disk, part.size(), targets)).toList();
        return new CaptureGroup(planned, targets, limit, insists, services);
    }

    /// The subvolumes that a nesting container creates on `btrfs` get their snapshots one by one.
    private boolean isOneSnapshotEnough(List<BackupCandidate> part) {
        var disk = part.getFirst();
        boolean nested =
                "btrfs".equals(inventory.driver(disk.pool()))
                        && writers.running(disk)
                                .anyMatch(user -> Flags.isOn(user.setting("security.nesting")));
        return part.size() == 1
                && writers.withDependents(disk).size() == 1
                && isAtomic(disk)
                && !nested;
    }

    private boolean isAtomic(BackupCandidate disk) {
        return writers.withDependents(disk).stream()
                .allMatch(part -> ATOMIC_DRIVERS.contains(inventory.driver(part.pool())));
    }

    private static Remark refusal(List<BackupCandidate> part, CaptureFault fault) {
        var labels = part.stream().map(BackupCandidate::label).toList();
        return new Remark(
                Tone.DANGER,
                Phrase.of("backup.consistency.refused", ItemTitles.of(labels, labels.size())),
                fault.words());
    }

    /// Gives up the snapshot of a disk that is not paused, if it is forbidden or has no room.
    private Disk ifSnapshotIsPossible(Disk disk) {
        var why = obstacles.ofSnapshot(disk.candidate()).filter(_ -> disk.snapshot());
        if (why.isPresent() && !disk.strict()) {
            remarks.add(new Remark(Tone.CAUTION, why.get().words()));
        }
        return why.map(disk::live).orElse(disk);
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
        return Action.STOP;
    }

    private Disk disk(BackupCandidate disk, int archives, List<InterruptionTarget> targets) {
        var included = writers.withDependents(disk);
        var actions = targets.stream().map(InterruptionTarget::action).collect(Collectors.toSet());
        boolean written = writers.running(disk).findAny().isPresent();
        Method method;
        if (disk.isBucket()) {
            method = Method.OBJECTS;
        } else if (!written || actions.equals(Set.of(Action.STOP))) {
            method = Method.STOPPED;
        } else if (actions.contains(Action.PAUSE)) {
            method = Method.PAUSED;
        } else if (!isAtomic(disk)) {
            method = Method.RUNNING;
        } else {
            method = archives == 1 && included.size() == 1 ? Method.SNAPSHOT : Method.SEPARATE;
        }
        var planned =
                new Disk(
                        disk,
                        Capture.of(method),
                        written && method != Method.RUNNING,
                        isAtomic(disk),
                        included.stream()
                                .filter(part -> "dir".equals(inventory.driver(part.pool())))
                                .toList(),
                        writers.all(disk).filter(user -> !user.isUp()).toList(),
                        isStrict(disk));
        var hidden = CaptureFault.of(Cause.HIDDEN_WRITER);
        if (writers.hasUnlistedUser(disk)) {
            return planned.live(hidden);
        }
        // Keeps the snapshot, which is right if no hidden user exists, but promises nothing.
        return obscured.contains(disk.label())
                ? planned.degraded(Method.RUNNING, planned.snapshot(), hidden)
                : planned;
    }

    /// Only the choice of `snapshot` accepts an archive of several moments.
    private boolean isStrict(BackupCandidate disk) {
        var running = writers.running(disk).toList();
        var users = running.isEmpty() ? writers.all(disk).toList() : running;
        return users.isEmpty()
                ? options.mode() != Mode.SNAPSHOT
                : users.stream().noneMatch(user -> options.chooses(Mode.SNAPSHOT, user));
    }

    private static String label(Instance instance) {
        return BackupCandidate.of(instance).label();
    }
}
