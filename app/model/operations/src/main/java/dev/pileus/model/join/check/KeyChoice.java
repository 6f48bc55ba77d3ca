package dev.pileus.model.join.check;

import dev.pileus.api.Flags;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import java.util.HashMap;
import java.util.List;

/// The settings of pools and networks with which a server joins.
///
/// @param chosen those that the user has given
/// @param effective those that apply: the chosen ones over the defaults
public record KeyChoice(OwnKeys chosen, OwnKeys effective) {
    /// The key with which the user allows the scan of a pool's source. No server receives it.
    public static final String SCAN = "scan";

    /// Lays the user's settings over a former member's. Another source drops the pool's former
    /// keys, and a former source in the state directory becomes the default one, since that
    /// directory may differ.
    public static KeyChoice of(ClusterImage cluster, OwnKeys defaults, OwnKeys chosen) {
        var effective = OwnKeys.NONE;
        for (var pool : OwnKeys.pools(cluster)) {
            var config = new HashMap<>(defaults.of(Owner.POOL, pool.name()));
            var given = chosen.of(Owner.POOL, pool.name());
            config.remove("source.wipe");
            if (PoolSources.source(config).endsWith("/" + PoolSources.place(pool, ""))) {
                config.remove(OwnKeys.SOURCE);
            }
            if (given.containsKey(OwnKeys.SOURCE)
                    && !PoolSources.source(given).equals(PoolSources.source(config))) {
                config.clear();
            }
            config.putAll(given);
            effective = effective.with(Owner.POOL, pool.name(), config);
        }
        for (var network : OwnKeys.networks(cluster)) {
            var config = new HashMap<>(defaults.of(Owner.NETWORK, network.name()));
            config.putAll(chosen.of(Owner.NETWORK, network.name()));
            effective = effective.with(Owner.NETWORK, network.name(), config);
        }
        return new KeyChoice(chosen, effective);
    }

    /// Returns the choice without the sources that only spell out the server's default. The server
    /// makes those itself, and refuses them if they exist.
    public KeyChoice withoutDefaultSources(ClusterImage cluster, String stateDirectory) {
        var values = new HashMap<>(effective.values());
        for (var pool : OwnKeys.pools(cluster)) {
            values.replace(
                    Owner.POOL.id(pool.name(), OwnKeys.SOURCE),
                    stateDirectory + "/" + PoolSources.place(pool, ""),
                    "");
        }
        return new KeyChoice(chosen, new OwnKeys(values));
    }

    boolean allowsScan(String pool) {
        return Flags.isOn(chosen.of(Owner.POOL, pool).getOrDefault(SCAN, ""));
    }

    /// Refuses the chosen settings that would have no effect, since a server ignores them.
    public List<JoinCheck> unknown() {
        return chosen.values().keySet().stream()
                .filter(id -> !effective.values().containsKey(id))
                .filter(id -> !id.matches("pool:.+:" + SCAN))
                .sorted()
                .map(id -> Topic.of("settings").obstacle("unknownKey", id))
                .toList();
    }
}
