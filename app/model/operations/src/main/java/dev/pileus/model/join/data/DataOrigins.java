package dev.pileus.model.join.data;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.data.DataReturn.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Decides where each instance and volume of a member comes back from.
///
/// @param onDisks what the joining server's local pools were seen to hold
/// @param archives finds the newest copy of an item in the backups
public record DataOrigins(
        ClusterImage cluster,
        List<DataItem> onDisks,
        Function<DataItem, Optional<DataReturn.Archive>> archives) {

    /// Returns the origins, the worst first. They include what only the disks hold, since a
    /// recovery imports all that it finds.
    public List<DataReturn> of(List<DataItem> recorded) {
        var items = new TreeMap<String, DataItem>();
        onDisks.forEach(item -> items.put(item.id(), item));
        var found = Set.copyOf(items.keySet());
        recorded.forEach(item -> items.put(item.id(), item));
        return withStarts(items.values().stream().map(item -> place(item, found)).toList());
    }

    /// Marks the volumes on the disks that an earlier attempt has created empty, and starts none of
    /// their users. A name does not tell such a volume from the original on another disk.
    ///
    /// @param emptied the IDs of those volumes
    public static List<DataReturn> doubting(List<DataReturn> all, Set<String> emptied) {
        return withStarts(
                all.stream()
                        .map(data ->
                                data.origin() == Origin.DISK && emptied.contains(data.item().id())
                                        ? new DataReturn(
                                                data.item(), Origin.DISK, null, false, true)
                                        : data)
                        .toList());
    }

    private static List<DataReturn> withStarts(List<DataReturn> placed) {
        var lost =
                placed.stream().filter(DataReturn::mayLackAllData).map(DataReturn::item).toList();
        return placed.stream()
                .map(data ->
                        new DataReturn(
                                data.item(),
                                data.origin(),
                                data.archive(),
                                starts(data.item(), lost),
                                data.mayBeEmpty()))
                .sorted(Comparator.comparing(DataReturn::origin))
                .toList();
    }

    private DataReturn place(DataItem item, Set<String> found) {
        if (cluster.definitions()
                .pool(item.pool())
                .filter(cluster.capabilities().storage()::isShared)
                .isPresent()) {
            return new DataReturn(item, Origin.SHARED, null, false, false);
        }
        if (found.contains(item.id())) {
            return new DataReturn(item, Origin.DISK, null, false, false);
        }
        var archive = archives.apply(item);
        return new DataReturn(
                item,
                archive.isPresent() ? Origin.BACKUP : Origin.NOWHERE,
                archive.orElse(null),
                false,
                false);
    }

    private static boolean starts(DataItem item, List<DataItem> lost) {
        return item.power() == DataItem.Power.RUNNING
                && !lost.contains(item)
                && lost.stream().noneMatch(item::mayAttach);
    }
}
