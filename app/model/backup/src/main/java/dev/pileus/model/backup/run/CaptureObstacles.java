package dev.pileus.model.backup.run;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.model.backup.run.CaptureGroup.Disk;
import dev.pileus.model.backup.run.Consistency.Mode;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.model.hosts.OwnHost;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds what prevents a pause or a snapshot, as far as that is known without measuring the disks.
///
/// @param cramped the labels of those whose member has no room to export a further snapshot
record CaptureObstacles(
        ScopeContents inventory, Consistency options, Set<String> cramped, OwnHost host) {
    /// Returns what prevents a group's interruption. An instance whose own key says `snapshot` is
    /// never interrupted, and a pause of the others alone would not give one moment.
    Optional<CaptureFault> ofPause(CaptureGroup group, Set<Instance> users) {
        var exempt =
                users.stream()
                        .filter(user -> user.expandedConfig().containsKey(Consistency.MODE_KEY))
                        .filter(user -> options.chooses(Mode.SNAPSHOT, user))
                        .map(user ->
                                CaptureFault.of(Cause.EXEMPT, BackupCandidate.of(user).label()));
        var forbidden =
                group.disks().stream()
                        .map(Disk::candidate)
                        .filter(this::isBlocked)
                        .map(disk -> CaptureFault.of(Cause.FORBIDDEN, disk.project()));
        var own =
                users.stream()
                        .filter(host::isInside)
                        .map(user ->
                                CaptureFault.of(Cause.OWN_HOST, BackupCandidate.of(user).label()));
        var full =
                group.disks().stream()
                        .filter(disk -> !group.insists() && cramped.contains(disk.label()))
                        .map(_ -> CaptureFault.of(Cause.MEMBER_FULL));
        return Stream.of(exempt, forbidden, own, full).flatMap(Function.identity()).findFirst();
    }

    Optional<CaptureFault> ofSnapshot(BackupCandidate disk) {
        if (isBlocked(disk)) {
            return Optional.of(CaptureFault.of(Cause.FORBIDDEN, disk.project()));
        }
        return Optional.of(CaptureFault.of(Cause.MEMBER_FULL))
                .filter(_ -> cramped.contains(disk.label()));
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
}
