package dev.pileus.cloud.daemon;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.DaemonSetup;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// Defines pools and networks on each member and creates them, from whatever state an earlier try
/// has left.
final class TwoPhases {
    private static final String PENDING = "Pending";

    private final ServerApi api;

    TwoPhases(ServerApi api) {
        this.api = api;
    }

    /// Returns whether the daemon supports a member-specific config key. Only `source.wipe` may be
    /// unsupported, and daemons without it overwrite a disk anyway.
    boolean isKnown(String key) {
        return !key.equals("source.wipe") || api.server().get().has("storage_pool_source_wipe");
    }

    void createPool(DaemonSetup.Definition pool) {
        var pools = api.storagePools();
        var present =
                pools.list().stream().filter(one -> one.name().equals(pool.name())).findFirst();
        Function<Map<String, String>, StoragePool.NewStoragePool> body =
                config -> new StoragePool.NewStoragePool(pool.name(), pool.type(), "", config);
        // Deletes a pending pool to define it again: it holds no data, and may have other keys than
        // those chosen in this run.
        var status = present.map(StoragePool::status).orElse("");
        if (status.equals(PENDING)) {
            pools.delete(pool.name());
        }
        complete(
                pool,
                status,
                (member, config) -> pools.define(member, body.apply(config)),
                config -> pools.create(body.apply(config)));
    }

    void createNetwork(DaemonSetup.Definition network) {
        var networks = api.networks();
        var present =
                networks.list(Project.DEFAULT).stream()
                        .filter(one -> one.managed() && one.name().equals(network.name()))
                        .findFirst();
        Function<Map<String, String>, Network.NewNetwork> body =
                config -> new Network.NewNetwork(network.name(), network.type(), "", config);
        // Deletes an unfinished network to define it again: it is not in use, and its settings
        // could not be corrected otherwise.
        var status = present.map(Network::status).orElse("");
        if (present.isPresent() && !status.equals(StoragePool.CREATED)) {
            networks.delete(Project.DEFAULT, network.name());
            status = "";
        }
        complete(
                network,
                status,
                (member, config) -> networks.define(Project.DEFAULT, member, body.apply(config)),
                config -> networks.create(Project.DEFAULT, body.apply(config)));
    }

    private void complete(
            DaemonSetup.Definition wanted,
            String status,
            BiConsumer<String, Map<String, String>> define,
            Consumer<Map<String, String>> create) {
        if (status.isEmpty() || status.equals(PENDING)) {
            wanted.members()
                    .forEach((member, keys) -> {
                        var known = new HashMap<>(keys);
                        known.keySet().removeIf(key -> !isKnown(key));
                        define.accept(member, known);
                    });
            create.accept(wanted.config());
        } else if (!status.equals(StoragePool.CREATED)) {
            // Retries a failed creation without config, since servers refuse the cluster-wide keys
            // on a repeat.
            create.accept(Map.of());
        }
    }
}
