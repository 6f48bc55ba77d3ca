package dev.pileus.domain.tables;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The devices of profiles, instances or snapshots. Their keys are in the table `TABLE_config`.
///
/// @param owner the prefix of the columns `OWNER_id` and `OWNER_device_id`
public record DeviceTable(String table, String owner) {
    /// Returns the sorted devices by owner ID. Omits owners without devices.
    ///
    /// @param owners a parenthesized SQL list or subquery of IDs
    public Map<Long, Map<String, Map<String, String>>> of(
            Reader reader, String owners, @Nullable Object... arguments) {
        var sql =
                """
                SELECT d.%2$s_id AS owner, d.name, c.key, c.value FROM %1$s d
                JOIN %1$s_config c ON c.%2$s_device_id = d.id WHERE d.%2$s_id IN %3$s\
                """
                        .formatted(table, owner, owners);
        var devices = new HashMap<Long, Map<String, Map<String, String>>>();
        for (var row : reader.select(sql, arguments)) {
            devices.computeIfAbsent(row.number("owner"), _ -> new TreeMap<>())
                    .computeIfAbsent(row.text("name"), _ -> new TreeMap<>())
                    .put(row.text("key"), row.text("value"));
        }
        return devices;
    }

    public Batch insert(RowSelector row, Map<String, Map<String, String>> devices) {
        var batch = Batch.builder();
        var config = new ConfigTable(table + "_config", owner + "_device_id");
        new TreeMap<>(devices)
                .forEach((name, keys) -> {
                    batch.add(row.insertChild(table, owner + "_id, name", name));
                    batch.add(config.insert(row.child(table, owner + "_id", name), keys));
                });
        return batch.build();
    }
}
