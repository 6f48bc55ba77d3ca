package dev.pileus.model.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.RecoveryScan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a joining server gets one pool of the cluster.
///
/// @param keys the member's own settings of the pool
/// @param scan what the pool holds, beyond the server's own records
public record PoolSetup(
        StoragePool pool, Map<String, String> keys, Way way, RecoveryScan scan, JoinCheck check) {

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
        return way == Way.CREATED ? PoolSources.disks(pool, keys) : List.of();
    }

    /// Returns the paths whose content decides how a pool is set up.
    public static List<String> paths(StoragePool pool, Map<String, String> keys) {
        return Stream.concat(
                        Stream.of(
                                PoolSources.folder(pool.name()),
                                PoolSources.folder(SourceScan.PROBE),
                                PoolSources.place(pool, ""),
                                PoolSources.place(pool, PoolSources.source(keys)),
                                pool.driver().equals("zfs")
                                        ? HostView.dataset(storageName(pool, keys))
                                        : ""),
                        PoolSources.disks(pool, keys).stream())
                .filter(path -> !path.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns the name of the dataset or volume group of a ZFS or LVM pool.
    static String storageName(StoragePool pool, Map<String, String> keys) {
        var given = keys.getOrDefault(storageNameKey(pool), "");
        if (!given.isEmpty()) {
            return given;
        }
        return PoolSources.place(pool, PoolSources.source(keys)).isEmpty()
                ? PoolSources.source(keys)
                : pool.name();
    }

    static String storageNameKey(StoragePool pool) {
        return pool.driver().equals("zfs") ? "zfs.pool_name" : "lvm.vg_name";
    }

    static Topic topic(StoragePool pool, Map<String, String> keys) {
        return Topic.of("pool", pool.name()).comparing(PoolSources.source(keys), pool.driver());
    }
}
