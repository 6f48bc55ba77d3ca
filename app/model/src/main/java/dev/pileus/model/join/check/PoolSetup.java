package dev.pileus.model.join.check;

import dev.pileus.api.Flags;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.HostView;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.RecoveryScan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// How a joining server gets one pool of the cluster.
///
/// @param keys the member's own settings of the pool
/// @param scan what the pool holds, beyond the server's own records
public record PoolSetup(
        StoragePool pool, Map<String, String> keys, Way way, RecoveryScan scan, JoinCheck check) {
    private static final Pattern DISK = Pattern.compile("(?<=^|[=,])/dev/(?!shm/)[^,]+");
    private static final Pattern PATH = Pattern.compile("(?<=^|[=,])/[^,]+");
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    public enum Way {
        /// The server has the pool, and a join keeps it.
        PRESENT,
        /// The source holds the pool, which is registered before the join.
        ADOPTED,
        /// The pool is created on its source.
        CREATED,
        /// The pool lies on storage that all members share.
        SHARED
    }

    /// Returns the request that creates or registers the pool on a standalone server.
    public NewStoragePool definition() {
        return definition(pool, keys);
    }

    static NewStoragePool definition(StoragePool pool, Map<String, String> keys) {
        var config = new TreeMap<>(Owner.POOL.common(pool.config()));
        config.putAll(keys);
        config.values().removeIf(String::isEmpty);
        return new NewStoragePool(pool.name(), pool.driver(), pool.description(), config);
    }

    /// Returns the disks that are formatted for the pool.
    public List<String> erased() {
        return way == Way.CREATED ? disks(pool, keys) : List.of();
    }

    /// Returns the paths whose content decides how a pool is set up.
    public static List<String> paths(StoragePool pool, Map<String, String> keys) {
        return Stream.concat(
                        Stream.of(
                                folder(pool.name()),
                                folder(SourceScan.PROBE),
                                place(pool, ""),
                                place(pool, source(keys)),
                                pool.driver().equals("zfs")
                                        ? HostView.dataset(storageName(pool, keys))
                                        : ""),
                        disks(pool, keys).stream())
                .filter(path -> !path.isEmpty())
                .distinct()
                .toList();
    }

    static String source(Map<String, String> keys) {
        return keys.getOrDefault(OwnKeys.SOURCE, "");
    }

    static boolean wipes(Map<String, String> keys) {
        return Flags.isOn(keys.getOrDefault("source.wipe", ""));
    }

    /// Returns the disks that the source names; several for a ZFS mirror. Any path counts as one if
    /// it is to be wiped, since it may be a link to a disk.
    static List<String> disks(StoragePool pool, Map<String, String> keys) {
        var source = source(keys);
        return MemberValue.takesDisks(pool.driver())
                ? (wipes(keys) ? PATH : DISK)
                        .matcher(source.contains("/") ? source : place(pool, source))
                        .results()
                        .map(MatchResult::group)
                        .toList()
                : List.of();
    }

    /// Returns the path of a source, relative to the state directory for the default. It is empty
    /// for a zpool or volume group.
    static String place(StoragePool pool, String source) {
        if (source.isEmpty()) {
            return pool.driver().equals("dir")
                    ? folder(pool.name())
                    : "disks/" + pool.name() + ".img";
        }
        if (UUID_TEXT.matcher(source).matches()) {
            return "/dev/disk/by-uuid/" + source;
        }
        return source.startsWith("/") ? source : "";
    }

    /// Returns the name of the dataset or volume group of a ZFS or LVM pool.
    static String storageName(StoragePool pool, Map<String, String> keys) {
        var given = keys.getOrDefault(storageNameKey(pool), "");
        if (!given.isEmpty()) {
            return given;
        }
        return place(pool, source(keys)).isEmpty() ? source(keys) : pool.name();
    }

    static String storageNameKey(StoragePool pool) {
        return pool.driver().equals("zfs") ? "zfs.pool_name" : "lvm.vg_name";
    }

    /// Returns where a pool is mounted, relative to the state directory.
    public static String folder(String pool) {
        return "storage-pools/" + pool;
    }

    static Topic topic(StoragePool pool, Map<String, String> keys) {
        return Topic.of("pool", pool.name()).comparing(source(keys), pool.driver());
    }
}
