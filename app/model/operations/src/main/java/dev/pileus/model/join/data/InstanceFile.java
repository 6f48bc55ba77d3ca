package dev.pileus.model.join.data;

import dev.pileus.api.Json;
import dev.pileus.client.InternalCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/// Composes the `backup.yaml` of a dead member's instance from the database of Incus or LXD. The
/// file on the disk may be outdated or damaged: a copy that has never run still has that of its
/// original, and an export of Incus 6.0.4 drops its snapshots.
public final class InstanceFile {
    /// The drivers whose volumes the console can mount to write the file.
    private static final Set<String> DRIVERS = Set.of("dir", "btrfs", "zfs");

    /// The architectures, by their number in the database.
    private static final List<String> ARCHITECTURES =
            List.of(
                    "unknown i686 x86_64 armv7l aarch64 ppc ppc64 ppc64le s390x mips mips64 riscv32 riscv64 armv6l armv8l loongarch64"
                            .split(" "));

    private static final String SNAPSHOTS = "JOIN instances_snapshots s ON s.instance_id = i.id";

    /// Joins the instance's own volume, whose type is 0 for a container and 3 for a virtual
    /// machine.
    private static final String VOLUME =
            "JOIN storage_volumes v ON v.name = i.name AND v.project_id = p.id AND v.node_id = n.id AND v.type IN (0, 3)";

    private final DatabaseRecords database;
    private final ClusterImage cluster;
    private final DataItem item;

    private InstanceFile(DatabaseRecords database, ClusterImage cluster, DataItem item) {
        this.database = database;
        this.cluster = cluster;
        this.item = item;
    }

    /// Returns the text of the file; empty if the database refuses a query or lacks the instance,
    /// or if the file could not be written on its pool. Blocks.
    public static Optional<String> compose(
            ServerApi server, ClusterImage cluster, String member, DataItem item) {
        if (cluster.definitions()
                .pool(item.pool())
                .filter(pool -> DRIVERS.contains(pool.driver()))
                .isEmpty()) {
            return Optional.empty();
        }
        try {
            var document =
                    new InstanceFile(new DatabaseRecords(server, member), cluster, item).document();
            return Optional.of(document.toPrettyString());
        } catch (NoSuchElementException unread) {
            return Optional.empty();
        }
    }

    private ObjectNode document() {
        var instance = instance();
        var snapshots = snapshots(instance);
        var type = instance.path("type").asString();
        var own =
                rows(
                        VOLUME + " JOIN storage_volumes_config c ON c.storage_volume_id = v.id",
                        "c.key",
                        "c.value");
        var ofSnapshots =
                rows(
                        VOLUME
                                + " JOIN storage_volumes_snapshots s ON s.storage_volume_id = v.id"
                                + " JOIN storage_volumes_snapshots_config c ON c.storage_volume_snapshot_id = s.id",
                        "s.name",
                        "c.key",
                        "c.value");
        var document = Json.mapper().createObjectNode();
        document.set("container", instance);
        document.putArray("snapshots").addAll(snapshots);
        document.putObject("pool")
                .put("name", item.pool())
                .put("driver", cluster.definitions().pool(item.pool()).orElseThrow().driver());
        document.set("volume", volume(item.name(), type, own));
        var volumes = document.putArray("volume_snapshots");
        for (var snapshot : snapshots) {
            var name = snapshot.path("name").asString();
            volumes.add(volume(name, type, of(name, ofSnapshots)));
        }
        return document;
    }

    private ObjectNode instance() {
        var row =
                rows(
                                "",
                                "i.architecture",
                                "i.type",
                                "i.ephemeral",
                                "i.stateful",
                                time("i.creation_date"),
                                "i.description")
                        .getFirst();
        var profiles = database.profiles().orElseThrow().getOrDefault(item.key(), List.of());
        var devices = database.devices().orElseThrow().getOrDefault(item.key(), Map.of());
        var instance =
                Json.mapper()
                        .createObjectNode()
                        .put("name", item.name())
                        .put("project", item.project())
                        .put("architecture", ARCHITECTURES.get(Integer.parseInt(row.get(0))))
                        .put("type", row.get(1).equals("0") ? "container" : "virtual-machine")
                        .put("ephemeral", row.get(2).equals("1"))
                        .put("stateful", row.get(3).equals("1"))
                        .put("created_at", row.get(4))
                        .put("description", row.get(5))
                        .putPOJO("profiles", profiles)
                        .putPOJO(
                                "config",
                                config(
                                        rows(
                                                "JOIN instances_config c ON c.instance_id = i.id",
                                                "c.key",
                                                "c.value")))
                        .putPOJO("devices", devices);
        return instance.putPOJO(
                "expanded_devices", HostPaths.expanded(cluster, item.key(), profiles, devices));
    }

    /// Returns the snapshots, the oldest first. Each has the profiles of its instance.
    private List<ObjectNode> snapshots(ObjectNode instance) {
        var settings =
                rows(
                        SNAPSHOTS
                                + " JOIN instances_snapshots_config c ON c.instance_snapshot_id = s.id",
                        "s.name",
                        "c.key",
                        "c.value");
        var devices =
                rows(
                        SNAPSHOTS
                                + " JOIN instances_snapshots_devices d ON d.instance_snapshot_id = s.id"
                                + " LEFT JOIN instances_snapshots_devices_config c ON c.instance_snapshot_device_id = d.id",
                        "s.name",
                        "d.name",
                        "d.type",
                        "c.key",
                        "c.value");
        var snapshots = new ArrayList<ObjectNode>();
        for (var row :
                rows(
                        SNAPSHOTS,
                        time("s.creation_date"),
                        "printf('%09d', s.id)",
                        "s.stateful",
                        "s.name")) {
            var name = row.getLast();
            snapshots.add(
                    instance.deepCopy()
                            .retain("architecture", "ephemeral", "profiles", "expanded_devices")
                            .put("name", name)
                            .put("created_at", row.getFirst())
                            .put("stateful", row.get(2).equals("1"))
                            .putPOJO("config", config(of(name, settings)))
                            .putPOJO("devices", DatabaseRecords.devicesIn(of(name, devices))));
        }
        return snapshots;
    }

    private ObjectNode volume(String name, String type, List<List<String>> settings) {
        return Json.mapper()
                .createObjectNode()
                .put("name", name)
                .put("project", item.project())
                .put("pool", item.pool())
                .put("type", type)
                .put("content_type", type.equals("container") ? "filesystem" : "block")
                .putPOJO("config", config(settings));
    }

    /// Selects columns, sorted by them, of tables that are joined to the instance `i`.
    private List<List<String>> rows(String joins, String... columns) {
        var tables =
                "instances i JOIN projects p ON p.id = i.project_id AND p.name = %s AND i.name = %s JOIN nodes n ON n.id = i.node_id %s"
                        .formatted(
                                InternalCalls.literal(item.project()),
                                InternalCalls.literal(item.name()),
                                joins);
        return database.select(List.of(columns), tables).orElseThrow();
    }

    private static String time(String column) {
        return "strftime('%Y-%m-%dT%H:%M:%fZ', " + column + ")";
    }

    private static List<List<String>> of(String snapshot, List<List<String>> rows) {
        return rows.stream().filter(row -> row.getFirst().equals(snapshot)).toList();
    }

    /// Reads rows that end with a key and its value.
    private static Map<String, String> config(List<List<String>> rows) {
        var config = new TreeMap<String, String>();
        rows.forEach(row -> config.put(row.get(row.size() - 2), row.getLast()));
        return config;
    }
}
