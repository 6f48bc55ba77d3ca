package dev.pileus.model.join.server;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The settings of pools and networks that each member has for itself.
///
/// @param values by `pool:POOL:KEY` and `network:NETWORK:KEY`
public record OwnKeys(Map<String, String> values) {
    public static final OwnKeys NONE = new OwnKeys(Map.of());
    public static final String SOURCE = "source";

    /// What a key belongs to.
    public enum Owner {
        POOL(
                "pool",
                "storage-pool",
                "source|source\\.wipe|size|zfs\\.pool_name|lvm\\.(vg_name|thinpool_name|vg\\.force_reuse)"),
        NETWORK(
                "network",
                "network",
                "parent|bridge\\.external_interfaces|bgp\\.ipv[46]\\.nexthop|tunnel\\.[^.]+\\.(interface|local)|acceleration\\.parent");

        private final String word;
        private final String entity;
        private final Pattern keys;

        Owner(String word, String entity, String keys) {
            this.word = word;
            this.entity = entity;
            this.keys = Pattern.compile(keys);
        }

        /// Returns the name under which [OwnKeys#values] holds a key of a pool or network.
        public String id(String name, String key) {
            return word + ":" + name + ":" + key;
        }

        /// Returns whether a key may be set for one member. LXD's `source.recover` may not: a join
        /// that fails deletes a pool which it has adopted that way.
        public boolean isOwn(String key) {
            return keys.matcher(key).matches();
        }

        /// Returns the part of a configuration that must be equal on all members.
        public Map<String, String> common(Map<String, String> config) {
            var common = new TreeMap<>(config);
            common.keySet()
                    .removeIf(key ->
                            isOwn(key)
                                    || List.of("volatile.initial_source", "source.recover")
                                            .contains(key));
            return common;
        }
    }

    public OwnKeys {
        values = Map.copyOf(values);
    }

    /// Returns the settings of one pool or network, by their plain keys.
    public Map<String, String> of(Owner owner, String name) {
        var prefix = owner.id(name, "");
        var config = new TreeMap<String, String>();
        for (var entry : values.entrySet()) {
            if (entry.getKey().startsWith(prefix)) {
                config.put(entry.getKey().substring(prefix.length()), entry.getValue());
            }
        }
        return config;
    }

    /// Replaces the settings of one pool or network by the member's own part of a configuration.
    public OwnKeys with(Owner owner, String name, Map<String, String> config) {
        var all = new HashMap<>(values);
        all.keySet().removeIf(id -> id.startsWith(owner.id(name, "")));
        for (var entry : config.entrySet()) {
            if (owner.isOwn(entry.getKey())) {
                all.put(owner.id(name, entry.getKey()), entry.getValue());
            }
        }
        return new OwnKeys(all);
    }

    /// Returns the settings of one pool or network as a join takes them.
    public List<MemberConfigKey> memberConfig(Owner owner, String name) {
        return of(owner, name).entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry ->
                        new MemberConfigKey(
                                owner.entity, name, entry.getKey(), entry.getValue(), ""))
                .toList();
    }

    /// Returns the pools that a joining server must have.
    public static List<StoragePool> pools(ClusterImage cluster) {
        return cluster.definitions().pools().stream()
                .filter(pool -> !pool.status().equals("Pending"))
                .toList();
    }

    /// Returns the networks that a joining server must have. An OVN network has no part on a
    /// member.
    public static List<Network> networks(ClusterImage cluster) {
        return cluster.definitions().networks().stream()
                .filter(network -> network.managed() && !network.type().equals("ovn"))
                .filter(network -> network.status().equals(StoragePool.CREATED))
                .toList();
    }
}
