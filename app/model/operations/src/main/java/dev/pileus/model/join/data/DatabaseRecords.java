package dev.pileus.model.join.data;

import dev.pileus.client.InternalCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.join.server.OwnKeys;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads from the database of Incus or LXD what their API would ask a dead member for. Each method
/// blocks, and returns empty if the server refuses the query.
///
/// @param member `none` on a standalone server
record DatabaseRecords(ServerApi server, String member) {
    private static final String SEPARATOR = "\037";

    /// The types of devices, by their number in the database.
    private static final List<String> DEVICE_TYPES =
            List.of(
                    "none nic disk unix-char unix-block usb gpu infiniband proxy unix-hotplug tpm pci"
                            .split(" "));

    /// Returns the member's own settings of pools and networks.
    Optional<OwnKeys> keys() {
        var pools =
                select(
                        List.of("'pool:' || o.name || ':' || c.key", "c.value"),
                        "storage_pools_config c JOIN storage_pools o ON o.id = c.storage_pool_id JOIN nodes n ON n.id = c.node_id");
        var networks =
                select(
                        List.of("'network:' || o.name || ':' || c.key", "c.value"),
                        "networks_config c JOIN networks o ON o.id = c.network_id JOIN nodes n ON n.id = c.node_id");
        if (pools.isEmpty() || networks.isEmpty()) {
            return Optional.empty();
        }
        var values = new HashMap<String, String>();
        Stream.concat(pools.get().stream(), networks.get().stream())
                .forEach(row -> values.put(row.get(0), row.get(1)));
        return Optional.of(new OwnKeys(values));
    }

    /// Returns the value of one key for each instance that has it.
    Optional<Map<InstanceKey, String>> values(String key) {
        return select(
                        List.of("p.name", "i.name", "c.value"),
"""
instances i JOIN projects p ON p.id = i.project_id JOIN nodes n ON n.id = i.node_id
JOIN instances_config c ON c.instance_id = i.id AND c.key = '%s'
"""
                                .formatted(key))
                .map(rows ->
                        rows.stream()
                                .collect(
                                        Collectors.toMap(
                                                row -> new InstanceKey(row.get(0), row.get(1)),
                                                List::getLast)));
    }

    /// Returns the snapshots by project, pool and name of their owner. The pool of an instance is
    /// empty.
    Optional<Map<List<String>, List<DataItem.Snapshot>>> snapshots() {
        var expiry = "strftime('%s', s.expiry_date)";
        var ofInstances =
                select(
                        List.of("p.name", "''", "i.name", "s.name", "s.description", expiry),
"""
instances_snapshots s JOIN instances i ON i.id = s.instance_id
JOIN projects p ON p.id = i.project_id JOIN nodes n ON n.id = i.node_id
""");
        var ofVolumes =
                select(
                        List.of("p.name", "o.name", "v.name", "s.name", "s.description", expiry),
"""
storage_volumes_snapshots s JOIN storage_volumes v ON v.id = s.storage_volume_id AND v.type = 2
JOIN storage_pools o ON o.id = v.storage_pool_id
JOIN projects p ON p.id = v.project_id JOIN nodes n ON n.id = v.node_id
""");
        if (ofInstances.isEmpty() || ofVolumes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Stream.concat(ofInstances.get().stream(), ofVolumes.get().stream())
                        .collect(
                                Collectors.groupingBy(
                                        row -> row.subList(0, 3),
                                        Collectors.mapping(
                                                DatabaseRecords::snapshot, Collectors.toList()))));
    }

    private static DataItem.Snapshot snapshot(List<String> row) {
        var seconds = row.get(5);
        return new DataItem.Snapshot(
                row.get(3),
                row.get(4),
                seconds.matches("[1-9]\\d{0,11}")
                        ? Instant.ofEpochSecond(Long.parseLong(seconds))
                        : null);
    }

    /// Returns the profiles of each instance that has any, in their order.
    Optional<Map<InstanceKey, List<String>>> profiles() {
        return select(
                        List.of("p.name", "i.name", "printf('%09d', u.apply_order)", "f.name"),
"""
instances_profiles u JOIN instances i ON i.id = u.instance_id JOIN profiles f ON f.id = u.profile_id
JOIN projects p ON p.id = i.project_id JOIN nodes n ON n.id = i.node_id
""")
                .map(rows ->
                        rows.stream()
                                .collect(
                                        Collectors.groupingBy(
                                                row -> new InstanceKey(row.get(0), row.get(1)),
                                                Collectors.mapping(
                                                        List::getLast, Collectors.toList()))));
    }

    /// Returns the own devices of each instance that has any.
    Optional<Map<InstanceKey, Map<String, Map<String, String>>>> devices() {
        return select(
                        List.of("p.name", "i.name", "d.name", "d.type", "c.key", "c.value"),
"""
instances_devices d JOIN instances i ON i.id = d.instance_id
LEFT JOIN instances_devices_config c ON c.instance_device_id = d.id
JOIN projects p ON p.id = i.project_id JOIN nodes n ON n.id = i.node_id
""")
                .map(rows ->
                        rows.stream()
                                .collect(
                                        Collectors.groupingBy(
                                                row -> new InstanceKey(row.get(0), row.get(1)),
                                                Collectors.collectingAndThen(
                                                        Collectors.toList(),
                                                        DatabaseRecords::devicesIn))));
    }

    /// Reads rows that end with a device's name and type, and one of its keys with its value.
    static Map<String, Map<String, String>> devicesIn(List<List<String>> rows) {
        var devices = new TreeMap<String, Map<String, String>>();
        for (var row : rows) {
            var fields = row.subList(row.size() - 4, row.size());
            var device = devices.computeIfAbsent(fields.get(0), _ -> new TreeMap<>());
            device.put("type", DEVICE_TYPES.get(Integer.parseInt(fields.get(1))));
            if (!fields.get(2).isEmpty()) {
                device.put(fields.get(2), fields.get(3));
            }
        }
        return devices;
    }

    /// Selects the member's rows of tables that include `nodes n`.
    Optional<List<List<String>>> select(List<String> columns, String tables) {
        var joined =
                columns.stream()
                        .map(column -> "ifnull(" + column + ", '')")
                        .collect(Collectors.joining(" || char(31) || "));
        var query =
                "SELECT %s FROM %s WHERE n.name = %s ORDER BY 1"
                        .formatted(joined, tables, InternalCalls.literal(member));
        return Reads.attempt(() -> server.internal().select("global", query))
                .map(rows ->
                        rows.stream()
                                .map(row -> List.of(row.split(SEPARATOR, columns.size())))
                                .toList());
    }
}
