package dev.pileus.model.join.data;

import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The newest whole archives of a member's instances and volumes in a store of backups.
///
/// @param isOwn whether the backups are known to be this cluster's; otherwise a name alone
///   identifies nothing
public record MemberArchives(BackupChoice choice, String member, boolean isOwn) {

    /// Reads the store; blocks. Unless the location names a cluster, it takes the backups with this
    /// cluster's latest certificate that has any. If there are none, it takes those of the store's
    /// only cluster.
    ///
    /// @throws FailedException if it has no such backup
    public static MemberArchives read(
            BackupLocation from, String member, Sources sources, ClusterImage image) {
        var clusters =
                from.cluster().isEmpty()
                        ? new ClusterRegistry(sources.book().directory())
                                .read()
                                .certificatesOf(image)
                        : List.of(from.cluster());
        Function<BackupLocation, BackupChoice> read =
                where ->
                        BackupChoice.of(
                                where,
                                sources.book().directory(),
                                RestoreSelection.EVERYTHING,
                                sources.clock());
        for (var cluster : clusters) {
            try {
                var location = new BackupLocation(from.folder(), from.id(), cluster);
                return new MemberArchives(read.apply(location), member, true);
            } catch (FailedException none) {
                // Tries the certificate before it.
            }
        }
        return new MemberArchives(read.apply(from), member, false);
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
        boolean hasOrigin = item.identity().filter(known -> !known.origin().isEmpty()).isPresent();
        return choice.items().stream()
                .filter(_ -> isOwn || hasOrigin)
                .filter(saved -> isCopyOf(item, saved, member))
                .findFirst();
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
