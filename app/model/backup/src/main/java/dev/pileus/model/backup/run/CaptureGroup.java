package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.model.backup.pause.InterruptionTarget;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.Capture.Method;
import dev.pileus.model.backup.store.CaptureFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Instances and volumes that are brought to one moment together, since running instances share the
/// volumes.
///
/// @param targets the instances that are interrupted or run a command, also outside the scope
/// @param insists whether nothing is exported without the interruption, which the user has chosen
/// @param services the rules of the interrupted instances that are replicas
record CaptureGroup(
        List<Disk> disks,
        List<InterruptionTarget> targets,
        Duration maxPause,
        boolean insists,
        Set<String> services) {
    /// One archive of a group.
    ///
    /// @param snapshot whether it is read from a temporary snapshot
    /// @param atomic whether its pools take a snapshot in an instant
    /// @param copied the disks that its snapshot copies file by file: itself, dependent volumes
    /// @param idle the stopped instances that would write to it if they were started
    /// @param strict whether it has a fault unless it shows one moment
    record Disk(
            BackupCandidate candidate,
            Capture capture,
            boolean snapshot,
            boolean atomic,
            List<BackupCandidate> copied,
            List<Instance> idle,
            boolean strict) {
        String label() {
            return candidate.label();
        }

        Method method() {
            return capture.method();
        }

        /// Returns this disk as it is read from its live files. Keeps an earlier fault.
        Disk live(CaptureFault why) {
            return degraded(Method.RUNNING, false, why);
        }

        /// Returns this disk as it is read without a pause: from a snapshot only if that is atomic.
        Disk unpaused(CaptureFault why) {
            var method = atomic && method() != Method.RUNNING ? Method.SEPARATE : Method.RUNNING;
            return degraded(method, snapshot && atomic, why);
        }

        Disk degraded(Method method, boolean fromSnapshot, CaptureFault why) {
            var fault = capture.fault().or(() -> Optional.of(why)).filter(_ -> strict);
            return new Disk(
                    candidate,
                    new Capture(method, 0, false, fault),
                    fromSnapshot,
                    atomic,
                    copied,
                    idle,
                    strict);
        }
    }

    CaptureGroup without(Set<String> labels) {
        return with(disks.stream().filter(disk -> !labels.contains(disk.label())).toList());
    }

    CaptureGroup with(List<Disk> others) {
        return new CaptureGroup(others, targets, maxPause, insists, services);
    }

    /// Returns this group without its interruption. The commands still run.
    CaptureGroup unpaused(CaptureFault why) {
        var commands =
                targets.stream()
                        .filter(target -> !target.before().isEmpty() || !target.after().isEmpty())
                        .map(target ->
                                new InterruptionTarget(
                                        target.key(),
                                        Action.NONE,
                                        target.before(),
                                        target.after(),
                                        target.commandLimit()))
                        .toList();
        var unpaused = disks.stream().map(disk -> disk.unpaused(why)).toList();
        return new CaptureGroup(unpaused, commands, maxPause, false, Set.of());
    }

    /// Returns the disks that the group's snapshots copy.
    List<BackupCandidate> copied() {
        return disks.stream().filter(Disk::snapshot).flatMap(disk -> disk.copied.stream()).toList();
    }

    boolean interrupts() {
        return targets.stream().anyMatch(target -> target.action() != Action.NONE);
    }
}
