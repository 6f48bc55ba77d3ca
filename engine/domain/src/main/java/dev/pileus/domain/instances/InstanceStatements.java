package dev.pileus.domain.instances;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.database.Batch;
import dev.pileus.domain.Revision;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.tables.RowSelector;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds the SQL batches that change instances and their snapshots.
public final class InstanceStatements {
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
        own(batch, row(project, name), own, profiles);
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
                        .add(revision(instance).next())
                        .one(
                                "UPDATE instances SET description = ?, ephemeral = ? WHERE id = ?",
                                own.description(),
                                own.ephemeral(),
                                instance.id())
                        .run("DELETE FROM instances_config WHERE instance_id = ?", instance.id())
                        .run("DELETE FROM instances_devices WHERE instance_id = ?", instance.id())
                        .run("DELETE FROM instances_profiles WHERE instance_id = ?", instance.id());
        own(batch, row(project, instance.name()), own, profiles);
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

    private static void own(
            Batch.Builder batch, RowSelector row, InstanceUpdate own, List<Long> profiles) {
        batch.add(InstancesRepository.CONFIG.insert(row, own.config()));
        batch.add(InstancesRepository.DEVICES.insert(row, own.devices()));
        var columns = "instance_id, profile_id, apply_order";
        for (var order = 0; order < profiles.size(); order++) {
            batch.add(row.insertChild("instances_profiles", columns, profiles.get(order), order));
        }
    }

    /// Sets local configuration keys; an empty value removes the key.
    public static Batch set(StoredInstance instance, Map<String, String> keys) {
        var batch = Batch.builder().add(revision(instance).next());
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

    /// Counts the replacement of an instance's files as a change, since its record is among them.
    public static Batch filesReplaced(StoredInstance instance) {
        return revision(instance).next();
    }

    public static Batch used(StoredInstance instance, Instant now) {
        return Batch.one(
                "UPDATE instances SET last_use_date = ? WHERE id = ?",
                now.toString(),
                instance.id());
    }

    public static Batch rename(StoredInstance instance, String name) {
        return revision(instance).update("name = ?", name);
    }

    /// Schedules the rename templates for the next start, unless another trigger is pending.
    public static Batch renamed(StoredInstance instance) {
        return Batch.run(
                """
                INSERT INTO instances_config (instance_id, key, value)
                SELECT ?, ?, ? WHERE NOT EXISTS (
                    SELECT 1 FROM instances_config WHERE instance_id = ? AND key = ?)\
                """,
                instance.id(),
                ImageTemplates.DUE,
                ImageTemplates.RENAME,
                instance.id(),
                ImageTemplates.DUE);
    }

    /// Marks the instance as complete or incomplete.
    public static Batch whole(StoredInstance instance, boolean whole) {
        return Batch.one(
                "UPDATE instances SET whole = ?, revision = revision + 1 WHERE id = ?",
                whole,
                instance.id());
    }

    /// Marks an instance that the same batch inserts as complete, since its files exist.
    public static Batch recovered(long project, String name, Instant lastUsedAt) {
        return Batch.one(
                "UPDATE instances SET whole = 1, last_use_date = ? WHERE project_id = ? AND name = ?",
                lastUsedAt.toString(),
                project,
                name);
    }

    /// Marks the instance as incomplete; the batch fails if it has changed or moved.
    public static Batch incomplete(StoredInstance instance) {
        return Batch.builder().add(revision(instance).next()).add(whole(instance, false)).build();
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
        return Batch.run(
                "DELETE FROM instances WHERE id = ? AND node_id = ? AND whole = 0",
                instance.id(),
                instance.member());
    }

    /// Deletes the instance's row, unless it has moved to another member.
    public static Batch delete(StoredInstance instance) {
        return Batch.run(
                "DELETE FROM instances WHERE id = ? AND node_id = ?",
                instance.id(),
                instance.member());
    }

    public static Batch snapshot(
            long instance, String name, InstanceUpdate own, Instant now, Instant expiresAt) {
        return snapshot(RowSelector.id(instance), name, own, now, expiresAt);
    }

    /// Inserts a snapshot of an instance that the same batch may insert.
    public static Batch snapshot(
            RowSelector instance, String name, InstanceUpdate own, Instant now, Instant expiresAt) {
        var batch =
                Batch.builder()
                        .add(
                                instance.insertChild(
                                        "instances_snapshots",
                                        "instance_id, name, creation_date, expiry_date, ephemeral, architecture, profiles, description",
                                        name,
                                        now.toString(),
                                        expiry(expiresAt),
                                        own.ephemeral(),
                                        Architecture.named(own.architecture()).number(),
                                        Json.mapper().writeValueAsString(own.profiles()),
                                        own.description()));
        var row = instance.child("instances_snapshots", "instance_id", name);
        batch.add(SnapshotsRepository.CONFIG.insert(row, own.config()));
        batch.add(SnapshotsRepository.DEVICES.insert(row, own.devices()));
        return batch.build();
    }

    public static Batch renameSnapshot(StoredInstanceSnapshot snapshot, String name) {
        return revision(snapshot).update("name = ?", name);
    }

    public static Batch expire(StoredInstanceSnapshot snapshot, Instant expiresAt) {
        return revision(snapshot).update("expiry_date = ?", expiry(expiresAt));
    }

    public static Batch deleteSnapshot(StoredInstanceSnapshot snapshot) {
        return Batch.run("DELETE FROM instances_snapshots WHERE id = ?", snapshot.id());
    }

    private static String expiry(Instant expiresAt) {
        return expiresAt.equals(InstanceSnapshot.NEVER) ? "" : expiresAt.toString();
    }

    public static RowSelector row(long project, String name) {
        return RowSelector.id(project).child("instances", "project_id", name);
    }

    private static Revision revision(StoredInstance instance) {
        return new Revision("instances", instance.id(), instance.revision());
    }

    private static Revision revision(StoredInstanceSnapshot snapshot) {
        return new Revision("instances_snapshots", snapshot.id(), snapshot.revision());
    }
}
