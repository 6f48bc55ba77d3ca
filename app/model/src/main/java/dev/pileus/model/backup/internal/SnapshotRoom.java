package dev.pileus.model.backup.internal;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.internal.CaptureGroup.Disk;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The room for temporary snapshots in one member's `dir` pool, where each is a full copy.
///
/// @param member empty for a standalone server
record SnapshotRoom(String member, String pool) {
    /// Warns of each pool that has less free space than its snapshots are known to need; blocks.
    ///
    /// @param sizes in bytes, by label; 0 if unknown
    static List<Remark> shortages(
            ServerApi api,
            List<StoragePool> pools,
            List<CaptureGroup> groups,
            ToLongFunction<String> sizes) {
        var copying =
                pools.stream()
                        .filter(one -> one.driver().equals("dir"))
                        .map(StoragePool::name)
                        .toList();
        var places =
                groups.stream()
                        .flatMap(group -> group.disks().stream())
                        .map(SnapshotRoom::of)
                        .filter(one -> copying.contains(one.pool))
                        .distinct()
                        .toList();
        return SurveyReads.each(
                places, one -> one.shortage(api, one.needed(groups, sizes)).stream());
    }

    private static SnapshotRoom of(Disk disk) {
        return new SnapshotRoom(disk.candidate().member(), disk.candidate().pool());
    }

    /// Counts the largest groups that can be exported at once, as each deletes its snapshots.
    private long needed(List<CaptureGroup> groups, ToLongFunction<String> sizes) {
        return groups.stream()
                .map(group ->
                        group.disks().stream()
                                .filter(disk -> disk.snapshot() && equals(of(disk)))
                                .map(Disk::label)
                                .mapToLong(sizes)
                                .sum())
                .sorted(Comparator.reverseOrder())
                .limit(ExportQueue.PER_MEMBER)
                .reduce(0L, Long::sum);
    }

    private Optional<Remark> shortage(ServerApi api, long needed) {
        if (needed == 0) {
            return Optional.empty();
        }
        return StagingSpace.poolFree(api, member, pool)
                .filter(free -> needed > free)
                .map(free ->
                        Remark.caution(
                                "backup.room.pool.short",
                                member.isEmpty() ? pool : pool + "@" + member,
                                new Phrase.Bytes(needed),
                                new Phrase.Bytes(free)));
    }
}
