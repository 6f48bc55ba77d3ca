package dev.pileus.cloud.plan;

import dev.pileus.base.Subnet;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DaemonSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Translates a set-up's choices into the daemon's definitions of storage pools, network, default
/// profile and server config.
///
/// @param localDevices the path of each member's claimed local disk
record SetupDefinitions(CloudSpec spec, Map<String, String> localDevices) {
    private static final String SOURCE = "source";

    DaemonSetup.Definition localPool() {
        return define(CloudSpec.LOCAL_POOL, spec.localDriver(), Map.of(), this::localKeys);
    }

    /// Returns a member's own config keys for the local pool. Its disk is already claimed and
    /// erased; `source.wipe` lets a retry overwrite a partly created pool.
    Map<String, String> localKeys(CloudSpec.Member member) {
        return member.local()
                .map(disk ->
                        disk.isLoopFile()
                                ? Map.of("size", (disk.size() >> 20) + "MiB")
                                : Map.of(
                                        SOURCE,
                                        Objects.requireNonNull(localDevices.get(member.name())),
                                        "source.wipe",
                                        "true"))
                .orElse(Map.of());
    }

    List<DaemonSetup.Definition> remotePools() {
        var rbd =
                define(
                        CloudSpec.REMOTE_POOL,
                        "ceph",
                        Map.of(),
                        _ -> Map.of(SOURCE, CephAdmin.RBD_POOL));
        var files =
                define(
                        CloudSpec.REMOTE_FS_POOL,
                        "cephfs",
                        Map.of(),
                        _ -> Map.of(SOURCE, CephAdmin.FILE_SYSTEM));
        return spec.ceph().filter(CloudSpec.Ceph::cephfs).isPresent()
                ? List.of(rbd, files)
                : List.of(rbd);
    }

    DaemonSetup.Definition network() {
        var network = spec.network();
        var name = network.kind().networkName();
        return switch (network.kind()) {
            case FAN ->
                    define(
                            name,
                            "bridge",
                            Map.of(
                                    "bridge.mode",
                                    "fan",
                                    "fan.underlay_subnet",
                                    Subnet.parse(network.underlay().strip())
                                            .orElseThrow()
                                            .toString()),
                            _ -> Map.of());
            case MACVLAN ->
                    define(name, "macvlan", Map.of(), member -> Map.of("parent", member.uplink()));
            case BRIDGE -> define(name, "bridge", Map.of(), _ -> Map.of());
            case NONE -> throw new IllegalStateException("No network is chosen");
        };
    }

    /// Returns the devices of the default profile.
    Map<String, Map<String, String>> devices() {
        var devices = new HashMap<String, Map<String, String>>();
        if (spec.ceph().isPresent() || !spec.localDriver().isEmpty()) {
            var pool = spec.ceph().isPresent() ? CloudSpec.REMOTE_POOL : CloudSpec.LOCAL_POOL;
            devices.put("root", Map.of("type", "disk", "path", "/", "pool", pool));
        }
        if (spec.network().kind() != CloudSpec.Network.Kind.NONE) {
            devices.put(
                    "eth0",
                    Map.of(
                            "type",
                            "nic",
                            "name",
                            "eth0",
                            "network",
                            spec.network().kind().networkName()));
        }
        return devices;
    }

    Map<String, String> serverConfig() {
        return spec.ceph()
                .filter(ceph -> ceph.healAfter() > 0)
                .map(ceph ->
                        Map.of("cluster.healing_threshold", Integer.toString(ceph.healAfter())))
                .orElse(Map.of());
    }

    private DaemonSetup.Definition define(
            String name,
            String type,
            Map<String, String> config,
            Function<CloudSpec.Member, Map<String, String>> own) {
        return new DaemonSetup.Definition(
                name,
                type,
                config,
                spec.members().stream().collect(Collectors.toMap(CloudSpec.Member::name, own)));
    }
}
