package dev.pileus.domain.volumes;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.Revision;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.tables.ConfigTable;
import dev.pileus.domain.tables.RowSelector;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Holds the SQL that reads and writes custom volumes and their snapshots.
final class VolumesRepository {
    private static final ConfigTable CONFIG =
            new ConfigTable("storage_volumes_config", "storage_volume_id");
    private static final ConfigTable SNAPSHOT_CONFIG =
            new ConfigTable("storage_volumes_snapshots_config", "storage_volume_snapshot_id");
    private static final String VOLUMES =
            """
            SELECT v.id, p.name AS pool, o.name AS project, v.name, v.node_id, n.name AS location,
                   v.description, v.creation_date, v.whole, v.revision, %s AS shared
            FROM storage_volumes v
            JOIN storage_pools p ON p.id = v.storage_pool_id
            JOIN projects o ON o.id = v.project_id
            JOIN nodes n ON n.id = v.node_id
            ORDER BY p.name, o.name, v.name, v.node_id\
            """
                    .formatted(SharedPools.CONDITION);

    /// Selects a volume's id by pool, member, project and name, since the same batch may insert its
    /// row.
    private static final String NEW =
            """
            SELECT v.id FROM storage_volumes v
             JOIN storage_pools p ON p.id = v.storage_pool_id
             JOIN projects o ON o.id = v.project_id
             WHERE p.name = ? AND v.node_id = ? AND o.name = ? AND v.name = ?\
            """;

    private VolumesRepository() {}

    /// Returns all custom volumes, sorted by pool, project, name and member id.
    static List<StoredVolume> all(Reader reader) {
        // Reads the volume rows first, so that their revisions reveal any change during the later
        // selects.
        var volumes = reader.select(VOLUMES);
        var configs = CONFIG.all(reader);
        var snapshots = snapshots(reader);
        return volumes.list(row -> {
            var id = row.number("id");
            return new StoredVolume(
                    id,
                    row.text("pool"),
                    row.text("project"),
                    row.text("name"),
                    row.number("node_id"),
                    row.text("location"),
                    row.text("description"),
                    configs.getOrDefault(id, Map.of()),
                    Instant.parse(row.text("creation_date")),
                    snapshots.getOrDefault(id, List.of()),
                    row.flag("whole"),
                    row.number("revision"),
                    row.flag("shared"));
        });
    }

    private static Map<Long, List<StoredVolumeSnapshot>> snapshots(Reader reader) {
        var rows =
                reader.select(
                        """
                        SELECT id, storage_volume_id, name, description, creation_date,
                               expiry_date, whole, revision
                        FROM storage_volumes_snapshots ORDER BY id\
                        """);
        var configs = SNAPSHOT_CONFIG.all(reader);
        var snapshots = new HashMap<Long, List<StoredVolumeSnapshot>>();
        rows.forEach(row ->
                snapshots
                        .computeIfAbsent(row.number("storage_volume_id"), id -> new ArrayList<>())
                        .add(snapshot(row, configs)));
        return snapshots;
    }

    private static StoredVolumeSnapshot snapshot(Row row, Map<Long, Map<String, String>> configs) {
        return new StoredVolumeSnapshot(
                row.number("id"),
                row.text("name"),
                row.text("description"),
                configs.getOrDefault(row.number("id"), Map.of()),
                Instant.parse(row.text("creation_date")),
                row.optionalText("expiry_date").map(Instant::parse).orElse(null),
                row.flag("whole"),
                row.number("revision"));
    }

    /// Inserts a volume and its snapshots, all marked as incomplete.
    static Batch insert(StoredVolume volume) {
        var batch =
                Batch.builder()
                        .one(
                                """
                                INSERT INTO storage_volumes
                                    (storage_pool_id, node_id, project_id, name, description, creation_date, whole)
                                SELECT p.id, ?, o.id, ?, ?, ?, 0 FROM storage_pools p, projects o
                                WHERE p.name = ? AND o.name = ?\
                                """,
                                volume.member(),
                                volume.name(),
                                volume.description(),
                                volume.createdAt().toString(),
                                volume.pool(),
                                volume.project());
        batch.add(CONFIG.insert(row(volume), volume.config()));
        volume.snapshots().forEach(snapshot -> batch.add(insert(volume, snapshot)));
        batch.add(unique(volume));
        return batch.build();
    }

    static Batch insert(StoredVolume volume, StoredVolumeSnapshot snapshot) {
        var owner = row(volume);
        var row = owner.child("storage_volumes_snapshots", "storage_volume_id", snapshot.name());
        return owner.insertChild(
                        "storage_volumes_snapshots",
                        "storage_volume_id, name, description, creation_date, expiry_date, whole",
                        snapshot.name(),
                        snapshot.description(),
                        snapshot.createdAt().toString(),
                        text(snapshot.expiresAt()),
                        false)
                .and(SNAPSHOT_CONFIG.insert(row, snapshot.config()));
    }

    /// Inserts a volume and its snapshots as complete.
    static Batch insertWhole(StoredVolume volume) {
        Object[] key = {volume.pool(), volume.member(), volume.project(), volume.name()};
        return Batch.builder()
                .add(insert(volume))
                .one("UPDATE storage_volumes SET whole = 1 WHERE id = (" + NEW + ")", key)
                .run(
                        "UPDATE storage_volumes_snapshots SET whole = 1 WHERE storage_volume_id = ("
                                + NEW
                                + ")",
                        key)
                .build();
    }

    /// Marks a volume and all its snapshots as complete.
    static Batch whole(StoredVolume volume) {
        return Batch.builder()
                .one("UPDATE storage_volumes SET whole = 1 WHERE id = ?", volume.id())
                .run(
                        "UPDATE storage_volumes_snapshots SET whole = 1 WHERE storage_volume_id = ?",
                        volume.id())
                .build();
    }

    /// Marks a snapshot as complete.
    static Batch whole(StoredVolumeSnapshot snapshot) {
        return Batch.one(
                "UPDATE storage_volumes_snapshots SET whole = 1 WHERE id = ?", snapshot.id());
    }

    static Batch update(StoredVolume volume, String description, Map<String, String> config) {
        return revision(volume)
                .update("description = ?", description)
                .and(CONFIG.replace(volume.id(), config));
    }

    /// Changes the name, pool or project of a volume.
    static Batch move(StoredVolume volume, StoredVolume moved) {
        return Batch.builder()
                .add(revision(volume).next())
                .one(
                        """
                        UPDATE storage_volumes SET name = ?,
                            storage_pool_id = (SELECT id FROM storage_pools WHERE name = ?),
                            project_id = (SELECT id FROM projects WHERE name = ?)
                        WHERE id = ?\
                        """,
                        moved.name(),
                        moved.pool(),
                        moved.project(),
                        volume.id())
                .add(unique(moved))
                .build();
    }

    /// Returns a guard that fails its batch if the volume's name is not unique in its pool and
    /// project, as when two members concurrently create volumes of the same name in a shared pool.
    private static Batch unique(StoredVolume volume) {
        return Batch.one(
                """
                UPDATE storage_volumes SET name = name WHERE id IN (
                    SELECT v.id FROM storage_volumes v
                    JOIN storage_pools p ON p.id = v.storage_pool_id
                    JOIN projects o ON o.id = v.project_id
                    WHERE p.name = ? AND o.name = ? AND v.name = ? AND (v.node_id = ? OR %s))\
                """
                        .formatted(SharedPools.CONDITION),
                volume.pool(),
                volume.project(),
                volume.name(),
                volume.member());
    }

    /// Makes another member the holder of a volume of a shared pool.
    static Batch handOver(StoredVolume volume, long member) {
        return revision(volume).update("node_id = ?", member);
    }

    static Batch delete(StoredVolume volume) {
        return revision(volume).delete();
    }

    static Batch update(
            StoredVolumeSnapshot snapshot, String description, @Nullable Instant expiresAt) {
        return revision(snapshot)
                .update("description = ?, expiry_date = ?", description, text(expiresAt));
    }

    static Batch rename(StoredVolumeSnapshot snapshot, String name) {
        return revision(snapshot).update("name = ?", name);
    }

    static Batch delete(StoredVolumeSnapshot snapshot) {
        return revision(snapshot).delete();
    }

    private static @Nullable String text(@Nullable Instant moment) {
        return moment == null ? null : moment.toString();
    }

    private static RowSelector row(StoredVolume volume) {
        return RowSelector.of(NEW, volume.pool(), volume.member(), volume.project(), volume.name());
    }

    private static Revision revision(StoredVolume volume) {
        return new Revision("storage_volumes", volume.id(), volume.revision());
    }

    private static Revision revision(StoredVolumeSnapshot snapshot) {
        return new Revision("storage_volumes_snapshots", snapshot.id(), snapshot.revision());
    }
}
