package dev.pileus.model.internal.join.data;

import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.internal.backup.restore.BackupChoice;
import dev.pileus.model.internal.backup.restore.BackupLocation;
import dev.pileus.model.internal.backup.restore.RestoreSelection;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.Capture;
import dev.pileus.model.internal.planning.Sources;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The newest whole archives of a member's instances and volumes in a store of backups.
public record MemberArchives(BackupChoice choice, String member) {

    /// Reads the store; blocks. Unless the location names a cluster, only backups with this
    /// cluster's certificate count.
    ///
    /// @throws dev.pileus.model.change.StepPlan.FailedException if it has no such backup
    public static MemberArchives read(
            BackupLocation from, String member, Sources sources, ClusterImage image) {
        var cluster =
                from.cluster().isEmpty()
                        ? image.server().environment().certificateFingerprint()
                        : from.cluster();
        var location = new BackupLocation(from.folder(), from.id(), cluster);
        return new MemberArchives(
                BackupChoice.of(
                        location,
                        sources.book().directory(),
                        RestoreSelection.EVERYTHING,
                        sources.clock()),
                member);
    }

    public Optional<DataReturn.Archive> find(DataItem item) {
        return saved(item).map(this::archive);
    }

    /// Returns the warnings about the archives that are used: failed tests and missing files;
    /// blocks.
    public List<Remark> cautions(List<DataReturn> data) {
        var used =
                data.stream()
                        .filter(entry -> entry.origin() == DataReturn.Origin.BACKUP)
                        .flatMap(entry -> saved(entry.item()).stream())
                        .toList();
        return used.isEmpty()
                ? List.of()
                : Stream.of(choice.remarks(), choice.testCautions(used), Capture.remarks(used))
                        .flatMap(List::stream)
                        .toList();
    }

    private Optional<BackupItem> saved(DataItem item) {
        return choice.items().stream().filter(saved -> isCopyOf(item, saved, member)).findFirst();
    }

    /// Returns whether an archive holds this very item. Where a server tells neither UUID nor
    /// creation time, the name and the member decide.
    static boolean isCopyOf(DataItem item, BackupItem saved, String member) {
        boolean isNamesake =
                saved.kind().name().equals(item.type().name())
                        && saved.project().equals(item.project())
                        && saved.name().equals(item.name())
                        && (item.type() == DataItem.Type.INSTANCE
                                || saved.pool().equals(item.pool()));
        if (!isNamesake) {
            return false;
        }
        var origin = item.identity().map(DataIdentity::origin).orElse("");
        return origin.isEmpty()
                ? item.type() == DataItem.Type.INSTANCE || saved.member().equals(member)
                : origin.equals(saved.identity().origin());
    }

    private DataReturn.Archive archive(BackupItem saved) {
        var backup = choice.backupOf(saved);
        return new DataReturn.Archive(
                BackupLocation.of(backup.store(), backup.name()),
                backup.startedAt(),
                saved.pool(),
                saved.member(),
                saved.sha256());
    }
}
