package dev.pileus.domain.projects;

import dev.pileus.api.ApiException;
import dev.pileus.database.Reader;
import dev.pileus.domain.caller.Caller;

/// Limits the database space that a project's profiles, instances, volumes and images take. Every
/// member stores all of it and reads much of it at once, so restricted clients must not be able to
/// fill it. Unrestricted clients are exempt, since they can stop a member anyway.
public final class ProjectRoom {
    /// The maximum database space per project, in bytes. Each profile, instance, snapshot, volume,
    /// image, image origin and alias counts as 200 bytes more than its text.
    private static final long LARGEST = 8L << 20;

    private static final String SIZE =
            """
            SELECT coalesce(sum(size), 0) AS size FROM (
                SELECT octet_length(description) + 200 AS size FROM profiles WHERE project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM profiles_config c
                    JOIN profiles o ON o.id = c.profile_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM profiles_devices_config c
                    JOIN profiles_devices d ON d.id = c.profile_device_id
                    JOIN profiles o ON o.id = d.profile_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(description) + 200 FROM instances WHERE project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM instances_config c
                    JOIN instances o ON o.id = c.instance_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM instances_devices_config c
                    JOIN instances_devices d ON d.id = c.instance_device_id
                    JOIN instances o ON o.id = d.instance_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(s.description) + 200 FROM instances_snapshots s
                    JOIN instances o ON o.id = s.instance_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM instances_snapshots_config c
                    JOIN instances_snapshots s ON s.id = c.instance_snapshot_id
                    JOIN instances o ON o.id = s.instance_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(description) + 200 FROM storage_volumes
                    WHERE project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM storage_volumes_config c
                    JOIN storage_volumes o ON o.id = c.storage_volume_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(s.description) + 200 FROM storage_volumes_snapshots s
                    JOIN storage_volumes o ON o.id = s.storage_volume_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(c.key) + octet_length(c.value) FROM storage_volumes_snapshots_config c
                    JOIN storage_volumes_snapshots s ON s.id = c.storage_volume_snapshot_id
                    JOIN storage_volumes o ON o.id = s.storage_volume_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(p.key) + octet_length(p.value) FROM images_properties p
                    JOIN images o ON o.id = p.image_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(filename) + 200 FROM images WHERE project_id = ?1
                UNION ALL SELECT octet_length(s.certificate) + octet_length(s.server) FROM images_source s
                    JOIN images o ON o.id = s.image_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(s.certificate || s.server || s.project || s.alias) + 200
                    FROM images_origins s JOIN images o ON o.id = s.image_id WHERE o.project_id = ?1
                UNION ALL SELECT octet_length(description) + 200 FROM images_aliases WHERE project_id = ?1)\
            """;

    private ProjectRoom() {}

    /// Rejects a write by a restricted caller if the project already exceeds the limit. The size of
    /// a single request is limited too, so the limit cannot be overshot by much.
    ///
    /// @param project the project that owns the objects
    /// @throws ApiException 400 if it holds more than 8 MiB
    public static void require(Reader reader, String project) {
        if (Caller.current().map(Caller::isUnrestricted).orElse(true)) {
            return;
        }
        var owner = Projects.known(reader, project);
        long size = reader.select(SIZE, owner.id()).list(row -> row.number("size")).getFirst();
        if (size > LARGEST) {
            throw new ApiException(
                    400,
                    "The configurations and descriptions in project \"%s\" hold %d MiB: remove some first"
                            .formatted(project, size >> 20));
        }
    }
}
