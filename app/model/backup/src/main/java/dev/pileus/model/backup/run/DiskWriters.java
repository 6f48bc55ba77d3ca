package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.model.backup.run.ScopeContents.Attachment;
import dev.pileus.model.cluster.InstanceKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tells which instances write to each instance's root disk and to each volume.
final class DiskWriters {
    private final Map<String, List<Attachment>> attachments;
    private final Map<String, List<BackupCandidate>> dependents = new HashMap<>();

    DiskWriters(ScopeContents inventory) {
        attachments = inventory.attachments();
        for (var volume : inventory.volumes()) {
            for (var use : uses(volume)) {
                if (use.dependent()) {
                    dependents
                            .computeIfAbsent(
                                    BackupCandidate.of(use.user()).label(), _ -> new ArrayList<>())
                            .add(volume);
                }
            }
        }
    }

    List<Attachment> uses(BackupCandidate volume) {
        return attachments.getOrDefault(volume.label(), List.of());
    }

    Stream<Instance> all(BackupCandidate disk) {
        return Stream.concat(
                Stream.ofNullable(disk.instance()),
                uses(disk).stream()
                        .filter(use -> disk.volume() != null && !disk.isIso() && !use.readOnly())
                        .map(Attachment::user));
    }

    Stream<Instance> running(BackupCandidate disk) {
        return all(disk).filter(Instance::isUp);
    }

    /// Returns a disk, and the dependent volumes that its snapshot includes.
    List<BackupCandidate> withDependents(BackupCandidate disk) {
        return Stream.concat(
                        Stream.of(disk), dependents.getOrDefault(disk.label(), List.of()).stream())
                .toList();
    }

    /// Returns whether an instance uses a volume although no list shows that, as one of an
    /// unreachable member.
    boolean hasUnlistedUser(BackupCandidate disk) {
        return !disk.isIso()
                && Stream.ofNullable(disk.volume())
                                .flatMap(volume -> volume.usedBy().stream())
                                .filter(url -> url.matches("/1\\.0/instances/[^/]+"))
                                .count()
                        > uses(disk).size();
    }

    /// Partitions the candidates by the running instances that write to them.
    List<List<BackupCandidate>> connected(List<BackupCandidate> candidates) {
        var written = new HashMap<InstanceKey, List<BackupCandidate>>();
        for (var disk : candidates) {
            for (var user : running(disk).toList()) {
                written.computeIfAbsent(InstanceKey.of(user), _ -> new ArrayList<>()).add(disk);
            }
        }
        var seen = new HashSet<String>();
        var parts = new ArrayList<List<BackupCandidate>>();
        for (var start : candidates) {
            var part = new ArrayList<BackupCandidate>();
            var open = new ArrayDeque<>(List.of(start));
            for (var disk = open.poll(); disk != null; disk = open.poll()) {
                if (seen.add(disk.label())) {
                    part.add(disk);
                    for (var user : running(disk).toList()) {
                        open.addAll(written.getOrDefault(InstanceKey.of(user), List.of()));
                    }
                }
            }
            if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return parts;
    }
}
