package dev.pileus.client;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import java.util.List;

/// Manages storage pools through `/1.0/storage-pools`.
public final class StoragePoolCalls {
    private final Calls calls;

    StoragePoolCalls(Calls calls) {
        this.calls = calls;
    }

    public List<StoragePool> list() {
        return calls.send(pools("GET").query("recursion", "1")).listOf(StoragePool.class);
    }

    public Versioned<StoragePool> get(String name) {
        return calls.send(pool("GET", name)).versioned(StoragePool.class);
    }

    /// Returns a pool, possibly still pending, with its member-specific config.
    public StoragePool getAt(String member, String name) {
        return calls.send(pool("GET", name).query("target", member)).as(StoragePool.class);
    }

    /// How full a pool is on one member.
    public PoolUsage usage(String member, String name) {
        return calls.send(
                        ApiRequest.of("GET", "storage-pools", name, "resources")
                                .query("target", member))
                .as(PoolUsage.class);
    }

    /// Defines a pending pool on one member. In a cluster this precedes [#create].
    public void define(String member, NewStoragePool pool) {
        calls.change(pools("POST").query("target", member).body(pool));
    }

    /// Creates a pool; in a cluster, after [#define] was called for each member.
    public void create(NewStoragePool pool) {
        calls.changeOnHosts(pools("POST").body(pool));
    }

    /// Replaces the description and config of a storage pool.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String name, ConfigUpdate update, String etag) {
        calls.changeOnHosts(pool("PUT", name).body(update).ifMatch(etag));
    }

    /// Patches the non-empty fields and the config keys in `changes`, keeping all others.
    public void change(String name, ConfigUpdate changes) {
        calls.changeOnHosts(pool("PATCH", name).changes(changes));
    }

    /// Patches the member-specific config of a pool on one member.
    public void changeAt(String member, String name, ConfigUpdate changes) {
        calls.changeOnHosts(pool("PATCH", name).query("target", member).changes(changes));
    }

    public void delete(String name) {
        calls.changeOnHosts(pool("DELETE", name));
    }

    private static ApiRequest pools(String method) {
        return ApiRequest.of(method, "storage-pools");
    }

    private static ApiRequest pool(String method, String name) {
        return ApiRequest.of(method, "storage-pools", name);
    }
}
