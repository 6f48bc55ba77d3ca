package dev.pileus.model.cluster.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What each key with a value of its own on every member means for the start of that member's
/// daemon, and for its removal. In a name, `*` stands for any text.
public enum MemberKey {
    /// A listener that opens before the networks start. The daemon exits if it cannot.
    EARLY_LISTENER("core.debug_address"),
    /// A listener without which the daemon exits, once `core.bgp_asn` and a router ID are set.
    BGP_LISTENER("core.bgp_address"),
    /// A listener that opens after the networks have started. The daemon exits if it cannot.
    LISTENER("cluster.https_address core.metrics_address core.storage_buckets_address"),
    /// The listener for clients. The daemon starts without it, unless the members share it.
    CLIENT_LISTENER("core.https_address"),
    /// An address without which the daemon starts.
    OPTIONAL_ADDRESS("core.dns_address network.ovs.connection"),
    /// A custom volume that the daemon mounts at its start, and that cannot move. The daemon exits
    /// if the mount fails.
    VOLUME("storage.*_volume"),
    /// A name, a switch or a note that needs nothing from the host.
    PLAIN(
            "core.bgp_routerid core.syslog_socket maas.machine storage.linstor.satellite.name"
                    + " scheduler.instance user.*"),
    /// A key of a pool. A pool that cannot be mounted only raises a warning, unless it holds a
    /// [#VOLUME].
    POOL(
            "size source source.* lvm.thinpool_name lvm.vg_name lvm.vg.force_reuse zfs.pool_name"
                    + " volatile.initial_source"),
    /// A key of a network. A network that cannot start only raises a warning.
    NETWORK("parent bridge.external_interfaces bgp.*.nexthop tunnel.*.interface tunnel.*.local");

    private final Pattern names;

    MemberKey(String names) {
        this.names =
                Pattern.compile(
                        Stream.of(names.split(" "))
                                .map(name -> name.replace(".", "\\.").replace("*", ".+"))
                                .collect(Collectors.joining("|")));
    }

    /// Returns the decision about a key; empty if there is none, as for a key of the whole cluster.
    public static Optional<MemberKey> of(String key) {
        return Stream.of(values()).filter(one -> one.names.matcher(key).matches()).findFirst();
    }

    /// Returns the entries of a config that have this decision, ordered by key.
    public List<Map.Entry<String, String>> in(Map<String, String> config) {
        return new TreeMap<>(config)
                .entrySet().stream().filter(one -> names.matcher(one.getKey()).matches()).toList();
    }
}
