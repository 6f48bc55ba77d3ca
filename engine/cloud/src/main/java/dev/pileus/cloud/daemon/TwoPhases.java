package dev.pileus.cloud.daemon;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Defines pools and networks on each member and creates them, from whatever state an earlier try
/// has left.
final class TwoPhases {
    private static final String PENDING = "Pending";

    /// The member-specific keys with which a set-up chooses a pool's disk or loop file.
    private static final List<String> DISK_KEYS = List.of("source", "source.wipe", "size");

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
        } else if (present.isPresent() && !status.equals(StoragePool.CREATED)) {
            Stream.concat(pool.members().keySet().stream(), present.get().locations().stream())
                    .distinct()
                    .forEach(member -> updateMemberKeys(pool, member));
        }
        complete(
                pool,
                status,
                (member, config) -> pools.define(member, body.apply(config)),
                config -> pools.create(body.apply(config)));
    }

    /// Replaces the keys that a failed creation has stored for a member that still lacks the pool.
    /// A retry wipes the stored `source`, which may name another disk by now.
    ///
    /// @throws CloudException unless the member has the pool or this run's keys afterwards
    private void updateMemberKeys(DaemonSetup.Definition pool, String member) {
        var pools = api.storagePools();
        var stored = pools.getAt(member, pool.name());
        if (stored.status().equals(StoragePool.CREATED)) {
            return;
        }
        var stale = Notice.error("plan.daemon.stalePool", pool.name(), member);
        var wanted = pool.members().get(member);
        if (wanted == null) {
            throw new CloudException(stale);
        }
        var changes = changes(stored, wanted);
        if (changes.isEmpty()) {
            return;
        }
        try {
            pools.changeAt(member, pool.name(), new ConfigUpdate("", changes));
        } catch (ClientException e) {
            throw e.failure() instanceof Failure.Refused ? new CloudException(stale, e) : e;
        }
        if (!changes(pools.getAt(member, pool.name()), wanted).isEmpty()) {
            throw new CloudException(stale);
        }
    }

    /// Returns the patch that gives a member the wanted keys; an empty value removes a key.
    private Map<String, String> changes(StoragePool stored, Map<String, String> wanted) {
        var changes = new HashMap<>(wanted);
        DISK_KEYS.forEach(key -> changes.putIfAbsent(key, ""));
        changes.entrySet()
                .removeIf(key ->
                        key.getValue().equals(stored.config().getOrDefault(key.getKey(), ""))
                                || !isKnown(key.getKey()));
        return changes;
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
