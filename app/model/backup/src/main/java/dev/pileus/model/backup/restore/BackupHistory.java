package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the newest whole archives among the backups of one cluster. Instances and volumes are
/// identified by their [BackupItem#label]. Methods block: the archives of a damaged backup are
/// read.
final class BackupHistory {
    /// The omissions after which a backup may lack anything.
    static final Set<Reason> BLIND = Set.of(Reason.PARTIAL_VIEW, Reason.UNREAD);

    private static final Set<Reason> WITHOUT_LABEL =
            Set.of(Reason.PARTIAL_VIEW, Reason.UNREAD, Reason.UNREACHABLE, Reason.UNMATCHED);

    /// An archive with the backup that holds it.
    record Archive(StoredBackup backup, BackupItem item) {
        boolean isWith(Archive other) {
            return backup.name().equals(other.backup().name());
        }

        boolean mayLackFiles() {
            return manifest(backup).mayLackFiles(item);
        }
    }

    private final List<StoredBackup> backups;
    private final Map<String, List<Archive>> byLabel = new LinkedHashMap<>();
    private final Map<String, List<Archive>> volumesByName = new HashMap<>();
    private final IdentityHashMap<Archive, Boolean> verified = new IdentityHashMap<>();

    /// Indexes backups that have a manifest, given newest first.
    BackupHistory(List<StoredBackup> backups) {
        this.backups = backups;
        for (var backup : backups) {
            for (var item : backup.items()) {
                var archive = new Archive(backup, item);
                byLabel.computeIfAbsent(item.label(), _ -> new ArrayList<>()).add(archive);
                if (item.kind() == BackupItem.Kind.VOLUME) {
                    volumesByName.computeIfAbsent(item.name(), _ -> new ArrayList<>()).add(archive);
                }
            }
        }
    }

    static BackupManifest manifest(StoredBackup backup) {
        return backup.manifest().orElseThrow();
    }

    /// Returns whether an omission names an instance or volume that should have an archive.
    static boolean namesLack(BackupOmission omission) {
        return omission.reason().isFault() && !WITHOUT_LABEL.contains(omission.reason());
    }

    /// Returns whether a backup has failed to save something, or holds it and is damaged.
    static boolean hasMissed(StoredBackup backup, String label) {
        return manifest(backup).omissions().stream()
                        .filter(omission -> omission.reason() != Reason.THINNED)
                        .anyMatch(
                                omission -> namesLack(omission) && omission.subject().equals(label))
                || (backup.state() == StoredBackup.State.DAMAGED
                        && backup.items().stream().anyMatch(item -> item.label().equals(label)));
    }

    /// Returns whether a backup that neither holds nor names something would have had to.
    static boolean showsDeleted(StoredBackup backup, String label) {
        var manifest = manifest(backup);
        var name = label.replaceFirst(".*/", "").replaceFirst("@[^@]*$", "");
        return manifest.scope().includes(label.replaceFirst("/.*", ""), name)
                && manifest.omissions().stream()
                        .noneMatch(one ->
                                BLIND.contains(one.reason())
                                        || (one.reason() == Reason.UNREACHABLE
                                                && label.endsWith("@" + one.subject()))
                                        || (one.reason() != Reason.DELETED
                                                && one.subject().equals(label)));
    }

    List<Archive> archives(String label) {
        return byLabel.getOrDefault(label, List.of());
    }

    /// Returns the newest whole archive, or else the newest that is intact but may lack files.
    Optional<Archive> newest(String label) {
        return newest(archives(label));
    }

    private Optional<Archive> newest(List<Archive> archives) {
        return archives.stream()
                .filter(this::isWhole)
                .findFirst()
                .or(() -> archives.stream().filter(this::isIntact).findFirst());
    }

    /// Returns an archive for each of the labels that has one, and for the volumes of those
    /// instances. An instance comes from an older run if only that also has its volumes.
    Map<String, Archive> choose(List<String> labels) {
        var chosen = new LinkedHashMap<String, Archive>();
        labels.forEach(label -> newest(label).ifPresent(one -> chosen.put(label, one)));
        var instances =
                chosen.values().stream()
                        .filter(one -> one.item().kind() == BackupItem.Kind.INSTANCE)
                        .map(this::withItsVolumes)
                        .toList();
        var attached = new HashMap<String, Archive>();
        for (var instance : instances) {
            chosen.put(instance.item().label(), instance);
            volumesOf(instance)
                    .forEach(one -> attached.merge(one.item().label(), one, this::newer));
        }
        chosen.putAll(attached);
        return chosen;
    }

    /// Returns for each attached volume the archive of the instance's run, or else the newest.
    Stream<Archive> volumesOf(Archive instance) {
        return disks(instance)
                .map(disk -> archivesOf(disk, instance))
                .flatMap(all -> wholeWith(instance, all).or(() -> newest(all)).stream());
    }

    private Archive withItsVolumes(Archive newest) {
        var saved = disks(newest).filter(disk -> !archivesOf(disk, newest).isEmpty()).toList();
        return archives(newest.item().label()).stream()
                .filter(one -> one.item().identity().equals(newest.item().identity()))
                .filter(this::isWhole)
                .filter(one ->
                        saved.stream()
                                .allMatch(
                                        disk -> wholeWith(one, archivesOf(disk, one)).isPresent()))
                .findFirst()
                .orElse(newest);
    }

    private Optional<Archive> wholeWith(Archive instance, List<Archive> volumes) {
        return volumes.stream().filter(instance::isWith).filter(this::isWhole).findFirst();
    }

    private static Stream<DeviceReferences> disks(Archive instance) {
        return DeviceReferences.of(RestoreScope.instance(instance.item()).expandedDevices())
                .filter(DeviceReferences::needsVolume);
    }

    /// Returns the archives of a disk's volume. A project without volumes of its own uses those of
    /// `default`.
    private List<Archive> archivesOf(DeviceReferences disk, Archive user) {
        var named =
                volumesByName.getOrDefault(disk.volume(), List.of()).stream()
                        .filter(one -> one.item().pool().equals(disk.pool()))
                        .filter(one ->
                                List.of("", user.item().member()).contains(one.item().member()))
                        .toList();
        var own = user.item().project();
        var home =
                named.stream().anyMatch(one -> one.item().project().equals(own)) ? own : "default";
        return named.stream().filter(one -> one.item().project().equals(home)).toList();
    }

    private Archive newer(Archive one, Archive other) {
        return backups.indexOf(one.backup()) <= backups.indexOf(other.backup()) ? one : other;
    }

    private boolean isWhole(Archive archive) {
        return !archive.mayLackFiles() && isIntact(archive);
    }

    private boolean isIntact(Archive archive) {
        return archive.backup().state() != StoredBackup.State.DAMAGED
                || verified.computeIfAbsent(
                        archive,
                        _ ->
                                BackupVerifier.verify(archive.backup(), archive.item(), _ -> {})
                                        .isEmpty());
    }
}
