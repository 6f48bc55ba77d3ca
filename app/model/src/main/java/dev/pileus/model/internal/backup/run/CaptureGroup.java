package dev.pileus.model.internal.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.backup.pause.InterruptionTarget;
import dev.pileus.model.internal.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.internal.backup.store.Capture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Instances and volumes that are brought to one moment together, since running instances share the
/// volumes.
///
/// @param targets the instances that are interrupted or run a command, also outside the scope
record CaptureGroup(List<Disk> disks, List<InterruptionTarget> targets, Duration maxPause) {
    /// One archive of a group.
    ///
    /// @param snapshot whether it is read from a temporary snapshot
    /// @param atomic whether its pools take a snapshot in an instant
    /// @param idle the stopped instances that would write to it if they were started
    record Disk(
            BackupCandidate candidate,
            Capture.Method method,
            boolean snapshot,
            boolean atomic,
            List<Instance> idle) {
        String label() {
            return candidate.label();
        }
    }

    CaptureGroup without(Set<String> labels) {
        return new CaptureGroup(
                disks.stream().filter(one -> !labels.contains(one.label())).toList(),
                targets,
                maxPause);
    }

    Stream<String> snapshotsIn(String member, String pool) {
        return disks.stream()
                .filter(one -> one.snapshot && one.candidate.pool().equals(pool))
                .filter(one -> one.candidate.member().equals(member))
                .map(Disk::label);
    }

    boolean interrupts() {
        return targets.stream().anyMatch(one -> one.action() != Action.NONE);
    }
}
