package dev.pileus.domain.instances;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.database.Batch;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.MembersReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds the SQL batches that change instances and their snapshots.
public final class InstanceStatements {
    private static final String INSTANCE =
            "(SELECT id FROM instances WHERE project_id = ? AND name = ?)";
    private static final String SNAPSHOT =
            "(SELECT id FROM instances_snapshots WHERE instance_id = ? AND name = ?)";

    private InstanceStatements() {}

    /// Inserts a new instance.
    ///
    /// @param member the ID of its member; the batch fails if that no longer accepts instances
    /// @param project the project's row ID
    /// @param profiles the profiles' row IDs, in order
    public static Batch insert(
            long member,
            long project,
            String name,
            InstanceUpdate own,
            List<Long> profiles,
            Instant now) {
        var batch =
                Batch.builder()
                        .add(MembersReader.stillAtWork(member))
                        .one(
                                """
                                INSERT INTO instances (node_id, project_id, name, architecture,
                                    ephemeral, creation_date, description)
                                VALUES (?, ?, ?, ?, ?, ?, ?)\
                                """,
                                member,
                                project,
                                name,
                                Architecture.named(own.architecture()).number(),
                                own.ephemeral(),
                                now.toString(),
                                own.description());
        own(batch, new Key(INSTANCE, project, name), own, profiles);
        return batch.build();
    }

    /// Replaces the description, ephemeral flag, configuration, devices and profiles.
    ///
    /// @param project the row ID of the instance's project
    /// @param profiles the profiles' row IDs, in order
    public static Batch update(
            StoredInstance instance, long project, InstanceUpdate own, List<Long> profiles) {
        var batch =
                Batch.builder()
                        .add(touch(instance))
                        .one(
                                "UPDATE instances SET description = ?, ephemeral = ? WHERE id = ?",
                                own.description(),
                                own.ephemeral(),
                                instance.id())
                        .run("DELETE FROM instances_config WHERE instance_id = ?", instance.id())
                        .run("DELETE FROM instances_devices WHERE instance_id = ?", instance.id())
                        .run("DELETE FROM instances_profiles WHERE instance_id = ?", instance.id());
        own(batch, new Key(INSTANCE, project, instance.name()), own, profiles);
        return batch.build();
    }

    /// Replaces an instance's project, name, description, ephemeral flag, configuration, devices
    /// and profiles.
    ///
    /// @param project the row ID of the new project
    public static Batch relocate(
            StoredInstance now, long project, StoredInstance wanted, List<Long> profiles) {
        var renamed =
                now.relocated(
                        wanted.project(),
                        wanted.name(),
                        now.own(),
                        new Expansion(Map.of(), Map.of()));
        return Batch.builder()
                .one(
                        "UPDATE instances SET project_id = ?, name = ? WHERE id = ?",
                        project,
                        wanted.name(),
                        now.id())
                .add(update(renamed, project, wanted.own(), profiles))
                .build();
    }

    private static void own(Batch.Builder batch, Key key, InstanceUpdate own, List<Long> profiles) {
        new TreeMap<>(own.config())
                .forEach((name, value) ->
                        batch.one(
                                "INSERT INTO instances_config (instance_id, key, value) VALUES ("
                                        + key.select()
                                        + ", ?, ?)",
                                key.first(),
                                key.second(),
                                name,
                                value));
        devices(batch, "instances", "instance", key, own.devices());
        for (var order = 0; order < profiles.size(); order++) {
            batch.one(
                    "INSERT INTO instances_profiles (instance_id, profile_id, apply_order) VALUES ("
                            + key.select()
                            + ", ?, ?)",
                    key.first(),
                    key.second(),
                    profiles.get(order),
                    order);
        }
    }

    /// Adds to the batch the statements that insert the devices of an instance or snapshot.
    ///
    /// @param table `instances` or `instances_snapshots`
    /// @param owner the table name in the singular, as used in foreign key columns
    private static void devices(
            Batch.Builder batch,
            String table,
            String owner,
            Key key,
            Map<String, Map<String, String>> devices) {
        new TreeMap<>(devices)
                .forEach((device, keys) -> {
                    batch.one(
                            "INSERT INTO %s_devices (%s_id, name) VALUES (%s, ?)"
                                    .formatted(table, owner, key.select()),
                            key.first(),
                            key.second(),
                            device);
                    new TreeMap<>(keys)
                            .forEach((name, value) ->
                                    batch.one(
                                            """
                                            INSERT INTO %s_devices_config (%s_device_id, key, value)
                                            SELECT id, ?, ? FROM %s_devices WHERE %s_id = %s AND name = ?\
                                            """
                                                    .formatted(
                                                            table,
                                                            owner,
                                                            table,
                                                            owner,
                                                            key.select()),
                                            name,
                                            value,
                                            key.first(),
                                            key.second(),
                                            device));
                });
    }

    /// Sets local configuration keys; an empty value removes the key.
    public static Batch set(StoredInstance instance, Map<String, String> keys) {
        var batch = Batch.builder().add(touch(instance));
        new TreeMap<>(keys)
                .forEach((key, value) -> {
                    batch.run(
                            "DELETE FROM instances_config WHERE instance_id = ? AND key = ?",
                            instance.id(),
                            key);
                    if (!value.isEmpty()) {
                        batch.one(
                                "INSERT INTO instances_config (instance_id, key, value) VALUES (?, ?, ?)",
                                instance.id(),
                                key,
                                value);
                    }
                });
        return batch.build();
    }

    public static Batch used(StoredInstance instance, Instant now) {
        return Batch.builder()
                .one(
                        "UPDATE instances SET last_use_date = ? WHERE id = ?",
                        now.toString(),
                        instance.id())
                .build();
    }

    public static Batch rename(StoredInstance instance, String name) {
        return Batch.builder()
                .add(touch(instance))
                .one("UPDATE instances SET name = ? WHERE id = ?", name, instance.id())
                .build();
    }

    /// Schedules the rename templates for the next start, unless another trigger is pending.
    public static Batch renamed(StoredInstance instance) {
        return Batch.builder()
                .run(
                        """
                        INSERT INTO instances_config (instance_id, key, value)
                        SELECT ?, ?, ? WHERE NOT EXISTS (
                            SELECT 1 FROM instances_config WHERE instance_id = ? AND key = ?)\
                        """,
                        instance.id(),
                        ImageTemplates.DUE,
                        ImageTemplates.RENAME,
                        instance.id(),
                        ImageTemplates.DUE)
                .build();
    }

    /// Marks the instance as complete or incomplete.
    public static Batch whole(StoredInstance instance, boolean whole) {
        return Batch.builder()
                .one(
                        "UPDATE instances SET whole = ?, revision = revision + 1 WHERE id = ?",
                        whole,
                        instance.id())
                .build();
    }

    /// Marks the instance as incomplete; the batch fails if it has changed or moved.
    public static Batch incomplete(StoredInstance instance) {
        return Batch.builder().add(touch(instance)).add(whole(instance, false)).build();
    }

    /// Assigns the instance to another member, sets the given keys and marks it as complete.
    static Batch changeMember(StoredInstance instance, long member, Map<String, String> keys) {
        return Batch.builder()
                .add(set(instance, keys))
                .one(
                        "UPDATE instances SET node_id = ?, whole = 1 WHERE id = ?",
                        member,
                        instance.id())
                .build();
    }

    /// Deletes the instance's row, unless it is complete or has moved to another member.
    public static Batch deleteIfIncomplete(StoredInstance instance) {
        return Batch.builder()
                .run(
                        "DELETE FROM instances WHERE id = ? AND node_id = ? AND whole = 0",
                        instance.id(),
                        instance.member())
                .build();
    }

    /// Deletes the instance's row, unless it has moved to another member.
    public static Batch delete(StoredInstance instance) {
        return Batch.builder()
                .run(
                        "DELETE FROM instances WHERE id = ? AND node_id = ?",
                        instance.id(),
                        instance.member())
                .build();
    }

    private static Batch touch(StoredInstance instance) {
        return Batch.builder()
                .one(
                        "UPDATE instances SET revision = revision + 1 WHERE id = ? AND revision = ?",
                        instance.id(),
                        instance.revision())
                .build();
    }

    public static Batch snapshot(
            long instance, String name, InstanceUpdate own, Instant now, Instant expiresAt) {
        var batch =
                Batch.builder()
                        .one(
                                """
                                INSERT INTO instances_snapshots (instance_id, name, creation_date,
                                    expiry_date, ephemeral, architecture, profiles, description)
                                VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
                                """,
                                instance,
                                name,
                                now.toString(),
                                expiry(expiresAt),
                                own.ephemeral(),
                                Architecture.named(own.architecture()).number(),
                                Json.mapper().writeValueAsString(own.profiles()),
                                own.description());
        var key = new Key(SNAPSHOT, instance, name);
        new TreeMap<>(own.config())
                .forEach((setting, value) ->
                        batch.one(
                                "INSERT INTO instances_snapshots_config (instance_snapshot_id, key, value) VALUES ("
                                        + SNAPSHOT
                                        + ", ?, ?)",
                                instance,
                                name,
                                setting,
                                value));
        devices(batch, "instances_snapshots", "instance_snapshot", key, own.devices());
        return batch.build();
    }

    public static Batch renameSnapshot(StoredInstanceSnapshot snapshot, String name) {
        return Batch.builder()
                .add(touch(snapshot))
                .one("UPDATE instances_snapshots SET name = ? WHERE id = ?", name, snapshot.id())
                .build();
    }

    public static Batch expire(StoredInstanceSnapshot snapshot, Instant expiresAt) {
        return Batch.builder()
                .add(touch(snapshot))
                .one(
                        "UPDATE instances_snapshots SET expiry_date = ? WHERE id = ?",
                        expiry(expiresAt),
                        snapshot.id())
                .build();
    }

    public static Batch deleteSnapshot(StoredInstanceSnapshot snapshot) {
        return Batch.builder()
                .run("DELETE FROM instances_snapshots WHERE id = ?", snapshot.id())
                .build();
    }

    private static Batch touch(StoredInstanceSnapshot snapshot) {
        return Batch.builder()
                .one(
                        "UPDATE instances_snapshots SET revision = revision + 1 WHERE id = ? AND revision = ?",
                        snapshot.id(),
                        snapshot.revision())
                .build();
    }

    private static String expiry(Instant expiresAt) {
        return expiresAt.equals(InstanceSnapshot.NEVER) ? "" : expiresAt.toString();
    }

    /// An SQL subquery that selects the ID of an instance or snapshot by name, since the same batch
    /// may have just inserted it.
    ///
    /// @param first the row ID of the instance's project, or of the snapshot's instance
    /// @param second the name of the instance or snapshot
    private record Key(String select, long first, String second) {}
}
