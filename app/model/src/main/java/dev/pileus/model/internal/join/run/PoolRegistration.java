package dev.pileus.model.internal.join.run;

import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.internal.calls.Reads;
import dev.pileus.model.internal.join.server.OwnKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Registers an old pool on a standalone Incus or LXD without its volumes. Their import needs the
/// instances' OVN networks, and on some servers their volumes in other pools, which only the
/// cluster has. No route registers a pool alone, so this writes the rows into the database that the
/// join then drops.
record PoolRegistration(ServerApi server) {
    /// The profile that uses each registered pool, since deleting an unused pool erases its source.
    private static final String GUARD = "pileus-keeps-";

    /// Registers a pool; blocks. It completes an interrupted registration too.
    void register(NewStoragePool pool) {
        var rows = "FROM storage_pools p, nodes n WHERE p.name = " + literal(pool.name());
        var statements = new ArrayList<String>();
        statements.add(
                "INSERT OR IGNORE INTO storage_pools (name, driver, description, state) VALUES (%s, %s, '', 1)"
                        .formatted(literal(pool.name()), literal(pool.driver())));
        for (var entry : pool.config().entrySet()) {
            statements.add(
                    "INSERT OR IGNORE INTO storage_pools_config (storage_pool_id, node_id, key, value) SELECT p.id, %s, %s, %s %s"
                            .formatted(
                                    OwnKeys.Owner.POOL.isOwn(entry.getKey()) ? "n.id" : "NULL",
                                    literal(entry.getKey()),
                                    literal(entry.getValue()),
                                    rows));
        }
        statements.add(
                "INSERT OR IGNORE INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT p.id, n.id, 1 "
                        + rows);
        var _ =
                server.internal()
                        .post(
                                Map.of("database", "global", "query", String.join(";", statements)),
                                JsonNode.class,
                                "sql");
        var name = GUARD + pool.name();
        if (Reads.ifFound(() -> server.profiles().get(Project.DEFAULT, name)).isEmpty()) {
            var root = Map.of("type", "disk", "path", "/", "pool", pool.name());
            server.profiles()
                    .create(
                            Project.DEFAULT,
                            new NewProfile(
                                    name,
                                    "Keeps a pool that holds data from being deleted",
                                    Map.of(),
                                    Map.of("root", root)));
        }
    }

    /// Writes a text in hexadecimal, since the route splits a query at every semicolon.
    private static String literal(String text) {
        return "CAST(x'"
                + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))
                + "' AS TEXT)";
    }
}
