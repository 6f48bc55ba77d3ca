package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.tables.ConfigTable;
import dev.pileus.domain.tables.DeviceTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/// Reads snapshots, oldest first.
public final class SnapshotsRepository {
    static final ConfigTable CONFIG =
            new ConfigTable("instances_snapshots_config", "instance_snapshot_id");
    static final DeviceTable DEVICES =
            new DeviceTable("instances_snapshots_devices", "instance_snapshot");
    private static final TypeReference<List<String>> NAMES = new TypeReference<>() {};

    private SnapshotsRepository() {}

    public static List<StoredInstanceSnapshot> all(Reader reader, StoredInstance instance) {
        return load(reader, "instance_id = ?", instance.id());
    }

    public static Optional<StoredInstanceSnapshot> find(
            Reader reader, StoredInstance instance, String name) {
        return load(reader, "instance_id = ? AND name = ?", instance.id(), name).stream()
                .findFirst();
    }

    /// Reloads a snapshot, which may have been renamed; 404 if it was deleted.
    public static StoredInstanceSnapshot latest(
            Reader reader, StoredInstance instance, StoredInstanceSnapshot snapshot) {
        return all(reader, instance).stream()
                .filter(one -> one.id() == snapshot.id())
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "Instance snapshot not found"));
    }

    /// Returns the expired snapshots of the instances on a member.
    public static List<StoredInstanceSnapshot> expired(Reader reader, long member, Instant now) {
        return load(
                        reader,
                        "expiry_date <> '' AND instance_id IN (SELECT id FROM instances WHERE node_id = ?)",
                        member)
                .stream()
                .filter(snapshot -> snapshot.expiresAt().isBefore(now))
                .toList();
    }

    /// Returns the names of all snapshots, by instance ID.
    public static Map<Long, List<String>> names(Reader reader) {
        var names = new HashMap<Long, List<String>>();
        reader.select("SELECT instance_id, name FROM instances_snapshots")
                .forEach(row ->
                        names.computeIfAbsent(row.number("instance_id"), _ -> new ArrayList<>())
                                .add(row.text("name")));
        return names;
    }

    /// Returns the API representations of the snapshots, by instance ID.
    ///
    /// @param project empty for all projects
    static Map<Long, List<InstanceSnapshot>> byInstance(Reader reader, String project) {
        var found = new HashMap<Long, List<InstanceSnapshot>>();
        var where =
                project.isEmpty()
                        ? load(reader, "1")
                        : load(
                                reader,
                                "instance_id IN (SELECT i.id FROM instances i JOIN projects o ON o.id = i.project_id WHERE o.name = ?)",
                                project);
        where.forEach(snapshot ->
                found.computeIfAbsent(snapshot.instance(), id -> new ArrayList<>())
                        .add(snapshot.shown()));
        return found;
    }

    /// Loads the matching snapshots with their configuration and devices, oldest first.
    ///
    /// @param where a condition on the table `instances_snapshots` alone
    private static List<StoredInstanceSnapshot> load(
            Reader reader, String where, @Nullable Object... arguments) {
        var rows =
                reader.select(
                        "SELECT * FROM instances_snapshots WHERE " + where + " ORDER BY id",
                        arguments);
        if (rows.isEmpty()) {
            return List.of();
        }
        var chosen = "(SELECT id FROM instances_snapshots WHERE " + where + ")";
        var configs = CONFIG.of(reader, chosen, arguments);
        var devices = DEVICES.of(reader, chosen, arguments);
        return rows.list(row ->
                snapshot(
                        row,
                        configs.getOrDefault(row.number("id"), Map.of()),
                        devices.getOrDefault(row.number("id"), Map.of())));
    }

    private static StoredInstanceSnapshot snapshot(
            Row row, Map<String, String> config, Map<String, Map<String, String>> devices) {
        var expiry = row.text("expiry_date");
        return new StoredInstanceSnapshot(
                row.number("id"),
                row.number("instance_id"),
                row.text("name"),
                new InstanceUpdate(
                        Architecture.of(row.number("architecture")).word(),
                        config,
                        devices,
                        row.flag("ephemeral"),
                        Json.mapper().readValue(row.text("profiles"), NAMES),
                        row.flag("stateful"),
                        row.text("description"),
                        ""),
                Instant.parse(row.text("creation_date")),
                expiry.isEmpty() ? InstanceSnapshot.NEVER : Instant.parse(expiry),
                row.number("revision"));
    }
}
