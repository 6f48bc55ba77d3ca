package dev.pileus.model.cluster.server;

import java.util.Set;

/// The server keys that are known to have their own value on each member.
public final class LocalKeys {
    private static final Set<String> LOCAL =
            Set.of(
                    "core.https_address",
                    "cluster.https_address",
                    "core.bgp_address",
                    "core.bgp_routerid",
                    "core.debug_address",
                    "core.dns_address",
                    "core.metrics_address",
                    "core.storage_buckets_address",
                    "core.syslog_socket",
                    "maas.machine",
                    "network.ovs.connection",
                    "storage.backups_volume",
                    "storage.images_volume",
                    "storage.linstor.satellite.name",
                    "storage.logs_volume");

    private LocalKeys() {}

    public static boolean contains(String key) {
        return LOCAL.contains(key);
    }
}
