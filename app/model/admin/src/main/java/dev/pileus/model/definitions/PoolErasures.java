package dev.pileus.model.definitions;

import dev.pileus.api.Flags;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Reads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the disks that creating a storage pool erases because of `source.wipe`.
public final class PoolErasures {
    private PoolErasures() {}

    /// Returns the disks that these settings erase, as `MEMBER:SOURCE`.
    ///
    /// @param settings by member; the empty name of a standalone server gives no prefix
    public static List<String> of(Map<String, Map<String, String>> settings) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .filter(one -> Flags.isOn(one.getValue().getOrDefault("source.wipe", "")))
                        .map(one ->
                                (one.getKey().isEmpty() ? "" : one.getKey() + ":")
                                        + one.getValue().getOrDefault("source", ""))
                        .toList();
    }

    /// Reads the disks that finishing a pending or errored pool would erase now; blocks.
    ///
    /// @throws dev.pileus.client.ClientException if a member's settings cannot be read
    public static List<String> read(ServerApi server, String pool, List<String> members) {
        return of(
                Reads.byKey(
                        members,
                        member ->
                                Optional.of(server.storagePools().getAt(member, pool))
                                        .filter(one -> !one.status().equals(StoragePool.CREATED))
                                        .map(StoragePool::config)));
    }
}
