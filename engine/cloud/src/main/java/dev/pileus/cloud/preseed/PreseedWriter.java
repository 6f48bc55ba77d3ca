package dev.pileus.cloud.preseed;

import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Writes the choices of a set-up as a preseed.
final class PreseedWriter {
    private static final String HEAD =
            """
            # On the initiator:      pileus-engine cloud init --preseed FILE
            # On each other server:  pileus-engine cloud join --preseed FILE
            # The disks below are erased without a question; those with data only with "wipe: true".
            version: %d
            # Fill in what "pileus-engine cloud passphrase" prints. It is a secret: with it, a
            # computer can take over a server that waits to join.
            session_passphrase: ""
            """
                    .formatted(CloudPreseed.VERSION);

    private PreseedWriter() {}

    /// Returns the preseed YAML for a set-up. It names no initiator, so that the file can be run
    /// from any computer, as the wizard can.
    static String write(CloudSpec spec, List<HostReport> reports) {
        var root = new LinkedHashMap<String, Object>();
        root.put(
                "systems", spec.members().stream().map(one -> system(one, spec, reports)).toList());
        root.put(
                "local_driver",
                spec.localDriver().isEmpty() ? CloudPreseed.NO_POOL : spec.localDriver());
        spec.ceph().ifPresent(ceph -> root.put("ceph", ceph(ceph)));
        var network = new LinkedHashMap<String, Object>();
        network.put("type", type(spec.network().kind()));
        if (spec.network().kind() == CloudSpec.Network.Kind.FAN) {
            put(network, "underlay", spec.network().underlay());
        }
        root.put("network", network);
        return HEAD + YamlWriter.write(root);
    }

    static String type(CloudSpec.Network.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> system(
            CloudSpec.Member member, CloudSpec spec, List<HostReport> reports) {
        var report = reports.stream().filter(one -> one.name().equals(member.name())).findFirst();
        var system = new LinkedHashMap<String, Object>();
        system.put("name", member.name());
        put(system, "address", member.address());
        put(system, "failure_domain", member.failureDomain());
        if (spec.network().kind() == CloudSpec.Network.Kind.MACVLAN) {
            put(system, "uplink", member.uplink());
        }
        var storage = new LinkedHashMap<String, Object>();
        member.local().ifPresent(disk -> storage.put("local", disk(disk, report)));
        if (!member.osds().isEmpty()) {
            storage.put("ceph", member.osds().stream().map(disk -> disk(disk, report)).toList());
        }
        if (!storage.isEmpty()) {
            system.put("storage", storage);
        }
        return system;
    }

    private static Map<String, Object> disk(DiskChoice choice, Optional<HostReport> report) {
        if (choice.isLoopFile()) {
            return Map.of("path", new LoopFiles(choice.size(), 1).toString());
        }
        var disk = new LinkedHashMap<String, Object>();
        // Prefers the `/dev/disk/by-id` path: after a reboot, `/dev/sdb` may be another disk.
        disk.put(
                "path",
                report.flatMap(host -> host.disk(choice.path())).stream()
                        .flatMap(found -> found.links().stream())
                        .filter(link -> link.startsWith("/dev/disk/by-id/"))
                        .findFirst()
                        .orElse(choice.path()));
        if (choice.wipe()) {
            disk.put("wipe", true);
        }
        return disk;
    }

    private static Map<String, Object> ceph(CloudSpec.Ceph settings) {
        var ceph = new LinkedHashMap<String, Object>();
        ceph.put("cephfs", settings.cephfs());
        put(ceph, "public_network", settings.publicNetwork());
        put(ceph, "internal_network", settings.internalNetwork());
        ceph.put("heal_after", settings.healAfter());
        return ceph;
    }

    private static void put(Map<String, Object> map, String key, String value) {
        if (!value.isEmpty()) {
            map.put(key, value);
        }
    }
}
