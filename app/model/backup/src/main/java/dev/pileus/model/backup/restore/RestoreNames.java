package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;

/// Finds a name under which an instance or volume can be restored beside the existing ones. Works
/// from the cached state; the plan checks the name again.
public final class RestoreNames {
    private static final int LONGEST_INSTANCE_NAME = 63;

    private RestoreNames() {}

    /// Returns the item's own name if it is free, or else one such as `web-restored-2`.
    public static String propose(BackupItem item, ClusterImage image) {
        var name = item.name();
        for (int attempt = 1; isTaken(name, item, image); attempt++) {
            var suffix = attempt == 1 ? "-restored" : "-restored-" + attempt;
            int kept = Math.min(item.name().length(), LONGEST_INSTANCE_NAME - suffix.length());
            name = item.name().substring(0, kept) + suffix;
        }
        return name;
    }

    /// Returns whether the item's project has an instance of that name, or a volume or bucket in
    /// its pool.
    public static boolean isTaken(String name, BackupItem item, ClusterImage image) {
        return switch (item.kind()) {
            case INSTANCE -> image.instance(new InstanceKey(item.project(), name)).isPresent();
            case VOLUME, BUCKET ->
                    image.definitions().pool(item.pool()).stream()
                            .flatMap(pool -> pool.usedBy().stream())
                            .anyMatch(url -> isVolume(url, name, item));
        };
    }

    /// Returns whether an entry of a pool's `used_by` is that volume or bucket, in the item's
    /// project and on its member.
    static boolean isVolume(String url, String name, BackupItem item) {
        return isAt(
                url,
                item.kind(),
                new ImportTarget(item.project(), name, item.pool(), item.member()));
    }

    static boolean isAt(String url, BackupItem.Kind kind, ImportTarget place) {
        var parts = List.of(url.split("[?&]"));
        var collection = kind == BackupItem.Kind.BUCKET ? "/buckets/" : "/volumes/custom/";
        return parts.getFirst().endsWith(collection + place.name())
                && (url.contains("project=")
                        ? parts.contains("project=" + place.project())
                        : place.project().equals("default"))
                && (!url.contains("target=")
                        || place.member().isEmpty()
                        || parts.contains("target=" + place.member()));
    }
}
