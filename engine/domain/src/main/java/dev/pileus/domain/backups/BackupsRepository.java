package dev.pileus.domain.backups;

import dev.pileus.api.Backup;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.NewBackup;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.volumes.Volumes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The SQL of the table `backups`. A row without an instance or volume marks a file that its member
/// is to delete, so no archive is ever deleted merely because the database does not know it.
final class BackupsRepository {
    private static final String OWNED =
            "(instance_id IS NOT NULL OR storage_volume_id IS NOT NULL)";

    private BackupsRepository() {}

    /// Returns the backups of an instance or volume, oldest first.
    static List<BackupRecord> of(Reader reader, BackupOwner owner) {
        return select(reader, column(owner) + " = ?", owner.id());
    }

    /// Returns the backups that a member stores and that still belong to an instance or volume.
    static List<BackupRecord> on(Reader reader, long member) {
        return select(reader, OWNED + " AND node_id = ?", member);
    }

    /// Returns the backups whose files a member is to delete.
    static List<BackupRecord> discarded(Reader reader, long member) {
        return select(reader, "NOT " + OWNED + " AND node_id = ?", member);
    }

    private static List<BackupRecord> select(Reader reader, String where, long argument) {
        return reader.select(
                        "SELECT b.*, n.name AS location FROM backups b JOIN nodes n ON n.id = b.node_id WHERE "
                                + where
                                + " ORDER BY b.id",
                        argument)
                .list(BackupsRepository::backup);
    }

    private static BackupRecord backup(Row row) {
        var alone = row.flag("without_snapshots");
        return new BackupRecord(
                row.text("file"),
                row.number("node_id"),
                row.text("location"),
                new Backup(
                        row.text("name"),
                        Instant.parse(row.text("creation_date")),
                        row.optionalText("expiry_date")
                                .map(Instant::parse)
                                .orElse(InstanceSnapshot.NEVER),
                        alone && row.optionalNumber("instance_id").isPresent(),
                        alone && row.optionalNumber("storage_volume_id").isPresent(),
                        false),
                row.flag("whole"));
    }

    /// Returns a member's backups as `OWNER/NAME`, sorted.
    static List<String> namesOn(Reader reader, long member) {
        return reader.select(
                        """
                        SELECT DISTINCT coalesce(i.name, v.name) || '/' || b.name AS name FROM backups b
                        LEFT JOIN instances i ON i.id = b.instance_id
                        LEFT JOIN storage_volumes v ON v.id = b.storage_volume_id
                        WHERE b.node_id = ? AND coalesce(i.name, v.name) IS NOT NULL ORDER BY 1\
                        """,
                        member)
                .list(row -> row.text("name"));
    }

    static Optional<BackupOwner> owner(Reader reader, BackupRecord backup, boolean clustered) {
        var row =
                reader.select(
                                "SELECT instance_id, storage_volume_id FROM backups WHERE file = ?",
                                backup.file())
                        .first();
        var instance = row.map(found -> found.optionalNumber("instance_id").orElse(0)).orElse(0L);
        long volume =
                row.map(found -> found.optionalNumber("storage_volume_id").orElse(0)).orElse(0L);
        return Instances.find(reader, instance)
                .map(BackupOwner::of)
                .or(() ->
                        Volumes.all(reader).stream()
                                .filter(found -> found.id() == volume)
                                .findFirst()
                                .map(found -> BackupOwner.of(found, found.url(clustered))));
    }

    static Batch insert(
            BackupOwner owner,
            long member,
            String file,
            String name,
            NewBackup wanted,
            Instant now) {
        return Batch.one(
                "INSERT INTO backups (%s, node_id, file, name, creation_date, expiry_date, without_snapshots) VALUES (?, ?, ?, ?, ?, ?, ?)"
                        .formatted(column(owner)),
                owner.id(),
                member,
                file,
                name,
                now.toString(),
                wanted.expiresAt().isAfter(Instant.EPOCH) ? wanted.expiresAt().toString() : null,
                wanted.withoutSnapshots());
    }

    static Batch complete(String file) {
        return Batch.run("UPDATE backups SET whole = 1 WHERE file = ?", file);
    }

    static Batch rename(BackupRecord backup, String name) {
        return Batch.one(
                "UPDATE backups SET name = ? WHERE file = ? AND name = ?",
                name,
                backup.file(),
                backup.name());
    }

    /// Returns a batch that detaches a backup from its instance or volume, which marks its file for
    /// deletion.
    ///
    /// @param whole whether to discard it even if it is complete
    static Batch discard(String file, boolean whole) {
        return Batch.run(
                "UPDATE backups SET instance_id = NULL, storage_volume_id = NULL WHERE file = ? AND whole <= ?",
                file,
                whole);
    }

    static Batch delete(String file) {
        return Batch.run("DELETE FROM backups WHERE file = ?", file);
    }

    private static String column(BackupOwner owner) {
        return switch (owner.kind()) {
            case INSTANCE -> "instance_id";
            case VOLUME -> "storage_volume_id";
        };
    }
}
