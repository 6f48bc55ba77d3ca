package dev.pileus.model.internal.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.internal.join.check.JoinCheck.Topic;
import dev.pileus.model.internal.join.server.OwnKeys;
import dev.pileus.model.internal.join.server.OwnKeys.Owner;
import dev.pileus.model.internal.join.server.RecoveryScan;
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
        return way == Way.CREATED ? disks(pool, source(keys)) : List.of();
    }

    /// Returns the paths whose content decides how a pool is set up.
    public static List<String> paths(StoragePool pool, Map<String, String> keys) {
        return Stream.concat(
                        Stream.of(folder(pool), place(pool, ""), place(pool, source(keys))),
                        disks(pool, source(keys)).stream())
                .filter(path -> !path.isEmpty())
                .distinct()
                .toList();
    }

    static String source(Map<String, String> keys) {
        return keys.getOrDefault(OwnKeys.SOURCE, "");
    }

    /// Returns the disks that a source names; several for a ZFS mirror.
    static List<String> disks(StoragePool pool, String source) {
        return MemberValue.takesDisks(pool.driver())
                ? DISK.matcher(source.contains("/") ? source : place(pool, source))
                        .results()
                        .map(MatchResult::group)
                        .toList()
                : List.of();
    }

    /// Returns the path of a source, relative to the state directory for the default. It is empty
    /// for a zpool or volume group.
    static String place(StoragePool pool, String source) {
        if (source.isEmpty()) {
            return pool.driver().equals("dir") ? folder(pool) : "disks/" + pool.name() + ".img";
        }
        if (UUID_TEXT.matcher(source).matches()) {
            return "/dev/disk/by-uuid/" + source;
        }
        return source.startsWith("/") ? source : "";
    }

    /// Returns where the pool is mounted, relative to the state directory.
    static String folder(StoragePool pool) {
        return "storage-pools/" + pool.name();
    }

    static Topic topic(StoragePool pool, Map<String, String> keys) {
        return Topic.of("pool", pool.name()).comparing(source(keys), pool.driver());
    }
}
