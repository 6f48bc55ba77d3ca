package dev.pileus.cloud.preseed;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec.Network;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.preseed.CloudPreseed.NamedDisk;
import dev.pileus.cloud.preseed.CloudPreseed.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns a YAML document into a [CloudPreseed], and runs all validation that needs no server.
final class PreseedReader {
    private static final Pattern HOST_NAME = Pattern.compile("[\\w-]{1,63}");

    private PreseedReader() {}

    static CloudPreseed read(YamlNode document) {
        // Checks the version before the keys, since a later version may have other keys.
        var version = document.get("version");
        if (!version.isNull() && version.number() != CloudPreseed.VERSION) {
            throw CloudException.of("preseed.version", version.line(), version.text());
        }
        var root =
                new PreseedSection(
                        document,
                        "version",
                        "initiator",
                        "initiator_address",
                        "lookup_subnet",
                        "lookup_timeout",
                        "session_passphrase",
                        "session_timeout",
                        "systems",
                        "storage",
                        "local_driver",
                        "ceph",
                        "network");
        var storage = new PreseedSection(root.get("storage"), "local", "ceph");
        var drivers =
                Stream.concat(
                        HostReport.Feature.LOCAL_DRIVERS.stream(), Stream.of(CloudPreseed.NO_POOL));
        return new CloudPreseed(
                session(root),
                systems(root.get("systems")),
                new CloudPreseed.Filters(
                        filters(storage.get("local")), filters(storage.get("ceph"))),
                root.choice("local_driver", drivers.toList()),
                ceph(root.get("ceph")),
                network(root.get("network")));
    }

    private static CloudPreseed.Session session(PreseedSection root) {
        if (!root.text("initiator").isEmpty() && !root.text("initiator_address").isEmpty()) {
            throw CloudException.of("preseed.initiator.twice", root.line("initiator_address"));
        }
        return new CloudPreseed.Session(
                root.text("initiator").isEmpty() ? "" : hostName(root, "initiator"),
                root.address("initiator_address"),
                root.subnet("lookup_subnet"),
                root.text("session_passphrase"),
                seconds(root, "lookup_timeout"),
                seconds(root, "session_timeout"));
    }

    /// Reads a time limit; 0 selects the default, as in MicroCloud.
    private static Optional<Duration> seconds(PreseedSection root, String key) {
        return root.count(key).filter(seconds -> seconds > 0).map(Duration::ofSeconds);
    }

    private static String hostName(PreseedSection section, String key) {
        var name = section.required(key);
        if (!HOST_NAME.matcher(name).matches()) {
            throw CloudException.of("preseed.name", section.line(key), key);
        }
        return name;
    }

    private static List<Server> systems(YamlNode list) {
        var systems = new ArrayList<Server>();
        var seen = new HashSet<String>();
        for (var item : list.items()) {
            var system = system(item);
            for (var unique : List.of(system.name(), system.address())) {
                if (!unique.isEmpty() && !seen.add(unique.toLowerCase(Locale.ROOT))) {
                    throw CloudException.of("preseed.system.twice", item.line(), unique);
                }
            }
            systems.add(system);
        }
        return systems;
    }

    private static Server system(YamlNode node) {
        var system =
                new PreseedSection(node, "name", "address", "failure_domain", "uplink", "storage");
        var storage = new PreseedSection(system.get("storage"), "local", "ceph");
        var local =
                storage.get("local").isNull() ? List.<NamedDisk>of() : disks(storage.get("local"));
        if (local.size() > 1) {
            throw CloudException.of("preseed.local.several", storage.line("local"));
        }
        return new Server(
                hostName(system, "name"),
                system.address("address"),
                system.text("failure_domain"),
                system.text("uplink"),
                local.stream().findFirst(),
                storage.get("ceph").items().stream().flatMap(one -> disks(one).stream()).toList());
    }

    /// Reads one disk, or the loop files of `loop,SIZE,COUNT`.
    private static List<NamedDisk> disks(YamlNode node) {
        var disk = new PreseedSection(node, "path", "wipe");
        var path = disk.required("path");
        boolean wipe = disk.get("wipe").isTrue();
        if (path.startsWith("/")) {
            return List.of(new NamedDisk(path, 0, wipe));
        }
        var files =
                LoopFiles.parse(path)
                        .orElseThrow(() -> CloudException.of("preseed.path", disk.line("path")));
        return Collections.nCopies(files.count(), new NamedDisk("", files.size(), false));
    }

    private static List<DiskFilter> filters(YamlNode list) {
        return list.items().stream().map(PreseedReader::filter).toList();
    }

    private static DiskFilter filter(YamlNode node) {
        var filter = new PreseedSection(node, "find", "find_min", "find_max", "wipe");
        var find = filter.required("find");
        int min = filter.count("find_min").orElse(1);
        int max = filter.count("find_max").filter(most -> most > 0).orElse(Integer.MAX_VALUE);
        if (max < min) {
            throw CloudException.of("preseed.filter.limits", filter.line("find_max"));
        }
        return new DiskFilter(
                find,
                DiskFilter.parse(find, filter.line("find")),
                min,
                max,
                filter.get("wipe").isTrue());
    }

    private static CloudPreseed.Ceph ceph(YamlNode node) {
        var ceph =
                new PreseedSection(
                        node, "cephfs", "public_network", "internal_network", "heal_after");
        return new CloudPreseed.Ceph(
                ceph.flag("cephfs"),
                ceph.subnet("public_network"),
                ceph.subnet("internal_network"),
                ceph.count("heal_after"));
    }

    private static Optional<Network> network(YamlNode node) {
        if (node.isNull()) {
            return Optional.empty();
        }
        var network = new PreseedSection(node, "type", "underlay");
        network.required("type");
        var types = Stream.of(Network.Kind.values()).map(PreseedWriter::type).toList();
        var kind = Network.Kind.valueOf(network.choice("type", types).toUpperCase(Locale.ROOT));
        if (kind != Network.Kind.FAN && !network.text("underlay").isEmpty()) {
            throw CloudException.of("preseed.underlay", network.line("underlay"));
        }
        return Optional.of(new Network(kind, network.subnet("underlay")));
    }
}
