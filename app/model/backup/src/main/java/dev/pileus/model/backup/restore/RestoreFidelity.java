package dev.pileus.model.backup.restore;

import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.BackupHistory.Archive;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Remark;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Collects how restored instances and volumes will differ from their originals. Used for one plan;
/// reads the start of each archive.
final class RestoreFidelity {
    private static final String MOVED = "restore.differs.moved";

    private final BackupChoice choice;
    private final RestoreSource source;
    private final ClusterImage image;
    private final InstantSource time;
    private final Function<String, MemberUpload> probe;
    private final Map<String, MemberUpload> ways = new HashMap<>();
    private final Map<String, Optional<ArchiveSnapshots>> indexes = new HashMap<>();
    private final List<BackupItem> items = new ArrayList<>();
    private final List<BackupItem> imported = new ArrayList<>();
    private final List<Remark> found = new ArrayList<>();

    /// The instances and volumes that each caution or note names, by its key.
    private final Map<String, List<String>> cautions = new LinkedHashMap<>();

    private final Map<String, List<String>> notes = new LinkedHashMap<>();

    RestoreFidelity(BackupChoice choice, ClusterImage image, Function<String, MemberUpload> probe) {
        this.choice = choice;
        this.source = choice.source();
        this.image = image;
        this.time = choice.time();
        this.probe = probe;
    }

    StoredBackup backup(BackupItem item) {
        return source.archive(item).backup();
    }

    /// Returns whether the archives come from more than one backup.
    boolean isMixed(Stream<BackupItem> all) {
        return source.ids(all).size() > 1;
    }

    /// Returns whether the backup names a volume as an ISO image that its server could not export.
    boolean isUnsavedIso(BackupItem user, String project, DeviceReferences disk) {
        var label = project + "/" + disk.pool() + "/" + disk.volume();
        return Stream.of(label, label + "@" + user.member())
                .map(one -> new BackupOmission(BackupOmission.Reason.ISO, one, ""))
                .anyMatch(BackupHistory.manifest(backup(user)).omissions()::contains);
    }

    InstantSource time() {
        return time;
    }

    ImportLimits.Content content(BackupItem item) {
        var snapshots = snapshots(item).orElse(ArchiveSnapshots.NONE);
        return ImportLimits.Content.of(
                item.bytes(),
                item.unpackedBytes(),
                snapshots.count(),
                snapshots.stateful() || (item.instance() != null && item.instance().stateful()));
    }

    ArchiveImport.Options options(ImportTarget target) {
        return new ArchiveImport.Options(
                time,
                Optional.of(ways.computeIfAbsent(target.member(), probe)),
                false,
                InstanceOverrides.NONE);
    }

    /// Records an archive that an earlier run has restored.
    void addRestored(BackupItem item) {
        items.add(item);
    }

    /// Records an archive that will be imported.
    void add(BackupItem item, ImportTarget target) {
        items.add(item);
        imported.add(item);
        var title = target.key().title();
        var snapshots = snapshots(item);
        if (snapshots.isEmpty()) {
            name(cautions, "restore.differs.unread", title);
        }
        snapshots.stream()
                .flatMap(one -> one.expired().stream())
                .forEach(snapshot ->
                        name(cautions, "restore.differs.expired", title + "/" + snapshot));
        if (item.kind() == BackupItem.Kind.INSTANCE) {
            addInstance(item, target, snapshots.orElse(ArchiveSnapshots.NONE));
        } else if (item.file().endsWith(".iso")) {
            name(notes, "restore.differs.isoKeys", title);
        }
    }

    private void addInstance(BackupItem item, ImportTarget target, ArchiveSnapshots snapshots) {
        var title = target.key().title();
        if (snapshots.expiring() && !image.capabilities().archives().importsSnapshotExpiry()) {
            name(notes, "restore.differs.expiry", title);
        }
        var way = ways.computeIfAbsent(target.member(), probe);
        if (way == MemberUpload.CERTIFICATE) {
            name(notes, "restore.note.certificate", title);
        }
        if (RestoreScope.instance(item).isVirtualMachine()) {
            return;
        }
        if (way == MemberUpload.MOVE
                && TargetCheck.isPerMember(image, image.definitions(), target.pool())) {
            name(cautions, MOVED, title);
        }
        var exporter = BackupHistory.manifest(backup(item)).cluster().product();
        if (exporter.equals("pileus")) {
            return;
        }
        name(notes, "restore.differs.sparse", title);
        // The export of a root that is shifted on disk unshifts the IDs in ACLs, but not the
        // owners.
        // LXD also stores these ACLs under a key that no import reads.
        var shift = RestoreScope.instance(item).setting("volatile.last_state.idmap");
        if (!shift.isEmpty() && !shift.equals("[]")) {
            name(cautions, "restore.differs.acl", title);
        }
    }

    /// Returns whether another member passes a container on, which may drop its ACLs.
    boolean movesContainers() {
        return cautions.containsKey(MOVED);
    }

    void add(Remark difference) {
        found.add(difference);
    }

    /// Returns the notes, which only the plan shows.
    Stream<Remark> notes() {
        return notes.entrySet().stream()
                .map(one -> Remark.neutral(one.getKey(), RestoreDraft.some(one.getValue())));
    }

    /// Returns the obstacles for archives to be imported that have failed their test.
    List<Remark> refusals() {
        return choice.refusals(imported);
    }

    /// Returns the cautions, which the result repeats.
    BackupRestorePlan.Findings findings() {
        var doubtful =
                items.stream()
                        .map(source::archive)
                        .filter(Archive::mayLackFiles)
                        .map(one -> one.item().label())
                        .toList();
        var all = new ArrayList<Remark>();
        if (refusals().isEmpty()) {
            all.addAll(choice.testCautions(items));
        }
        if (!doubtful.isEmpty()) {
            all.add(Remark.caution("restore.differs.doubtful", RestoreDraft.someItems(doubtful)));
        }
        var ids = source.ids(items.stream());
        if (!ids.equals(List.of(source.backup().id()))) {
            all.addAll(choice.origins(items));
        }
        all.addAll(source.remarks());
        all.addAll(Capture.remarks(items));
        all.addAll(found);
        cautions.forEach((key, names) -> all.add(Remark.caution(key, RestoreDraft.some(names))));
        return new BackupRestorePlan.Findings(ids, all, doubtful.isEmpty());
    }

    private Optional<ArchiveSnapshots> snapshots(BackupItem item) {
        return indexes.computeIfAbsent(
                item.label(), _ -> ArchiveSnapshots.read(backup(item).file(item), time.instant()));
    }

    private static void name(Map<String, List<String>> remarks, String key, String subject) {
        remarks.computeIfAbsent(key, _ -> new ArrayList<>()).add(subject);
    }
}
