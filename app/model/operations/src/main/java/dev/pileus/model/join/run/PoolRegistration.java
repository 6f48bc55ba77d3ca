package dev.pileus.model.join.run;

import static dev.pileus.client.InternalCalls.literal;

import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.join.server.OwnKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Registers an old pool on a standalone server without its volumes. Methods block.
record PoolRegistration(ServerApi server) {
    private static final String GUARD = "pileus-keeps-";

    /// Writes the rows of a pool on Incus or LXD, or completes and corrects them. An import would
    /// take the pool's keys from an instance's `backup.yaml`, which still names the source of
    /// another member if the instance was moved while it was stopped.
    void register(NewStoragePool pool) {
        var rows = "FROM storage_pools p, nodes n WHERE p.name = " + literal(pool.name());
        var statements = new ArrayList<String>();
        statements.add(
                "INSERT OR IGNORE INTO storage_pools (name, driver, description, state) SELECT %s, %s, '', 1 WHERE 1"
                        .formatted(literal(pool.name()), literal(pool.driver())));
        for (var entry : pool.config().entrySet()) {
            boolean isOwn = OwnKeys.Owner.POOL.isOwn(entry.getKey());
            statements.add(
                    "INSERT OR %s INTO storage_pools_config (storage_pool_id, node_id, key, value) SELECT p.id, %s, %s, %s %s"
                            .formatted(
                                    isOwn ? "REPLACE" : "IGNORE",
                                    isOwn ? "n.id" : "NULL",
                                    literal(entry.getKey()),
                                    literal(entry.getValue()),
                                    rows));
        }
        statements.add(
                "INSERT OR IGNORE INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT p.id, n.id, 1 "
                        + rows);
        new StandaloneSql(server).run(statements);
        guard(pool.name());
    }

    /// Makes a profile use a pool, since deleting an unused pool erases its source.
    void guard(String pool) {
        if (Reads.ifFound(() -> server.profiles().get(Project.DEFAULT, GUARD + pool)).isEmpty()) {
            var root = Map.of("type", "disk", "path", "/", "pool", pool);
            server.profiles()
                    .create(
                            Project.DEFAULT,
                            new NewProfile(
                                    GUARD + pool,
                                    "Keeps a pool that holds data from being deleted",
                                    Map.of(),
                                    Map.of("root", root)));
        }
    }

    /// Drops the rows of a pool and of its guard, and leaves its source as it is.
    void forget(NewStoragePool pool) {
        new StandaloneSql(server)
                .run(
                        List.of(
                                "DELETE FROM storage_pools WHERE name = " + literal(pool.name()),
                                "DELETE FROM profiles WHERE name = "
                                        + literal(GUARD + pool.name())));
    }
}
