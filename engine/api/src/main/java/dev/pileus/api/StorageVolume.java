package dev.pileus.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A volume or bucket on a storage pool (contract 13.4).
///
/// @param type `custom`, `container` for that of an instance, or `bucket`
/// @param contentType `filesystem`, `block` (a disk for virtual machines) or `iso`
/// @param usedBy URLs of instances and profiles
/// @param location the member that has it; `none` on a standalone server
public record StorageVolume(
        Map<String, String> config,
        String description,
        String name,
        String type,
        List<String> usedBy,
        String location,
        String contentType,
        String project,
        Instant createdAt) {
    public static final String CUSTOM = "custom";
    public static final String BUCKET = "bucket";
    public static final String FILESYSTEM = "filesystem";
    public static final String BLOCK = "block";
    public static final String ISO = "iso";

    public StorageVolume {
        config = Absent.map(config);
        description = Absent.text(description);
        name = Absent.text(name);
        type = Absent.text(type);
        usedBy = Absent.list(usedBy);
        location = Absent.text(location);
        contentType = Absent.text(contentType);
        project = Absent.text(project);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
    }

    /// Returns a copy with `member` as its location.
    public StorageVolume on(String member) {
        return new StorageVolume(
                config, description, name, type, usedBy, member, contentType, project, createdAt);
    }

    /// Returns whether the content type is `filesystem`; the others are disks of virtual machines.
    public boolean hasFiles() {
        return contentType.equals(FILESYSTEM);
    }

    /// Returns the writable fields of the volume, as the body of a `PUT`.
    public ConfigUpdate writable() {
        return new ConfigUpdate(description, config);
    }

    /// Body of `POST /1.0/storage-pools/POOL/volumes/TYPE/NAME`: renames or moves a volume.
    ///
    /// @param pool empty to keep the pool
    /// @param project empty to keep the project
    /// @param migration whether another server is to fetch it
    public record VolumePost(String name, String pool, String project, boolean migration) {
        public VolumePost {
            name = Absent.text(name);
            pool = Absent.text(pool);
            project = Absent.text(project);
        }
    }

    /// How full a volume is (contract 13.4).
    ///
    /// @param usage null if the pool cannot report it
    public record VolumeState(@Nullable Usage usage) {
        /// The used and total space of a volume, in bytes.
        ///
        /// @param total 0 where there is no limit
        public record Usage(long used, long total) {}
    }

    /// Body of `PUT /1.0/storage-pools/POOL/volumes/TYPE/NAME`.
    ///
    /// @param restore a snapshot to restore, in which case nothing else is changed
    public record VolumeUpdate(String description, Map<String, String> config, String restore) {
        public VolumeUpdate {
            description = Absent.text(description);
            config = Absent.map(config);
            restore = Absent.text(restore);
        }
    }

    /// Body of `POST /1.0/storage-pools/POOL/volumes` (contract 13.4).
    public record NewVolume(
            String name,
            String type,
            String contentType,
            String description,
            Map<String, String> config,
            Source source) {
        public NewVolume {
            name = Absent.text(name);
            type = Absent.text(type);
            contentType = Absent.text(contentType);
            description = Absent.text(description);
            config = Absent.map(config);
            source = source == null ? Source.NONE : source;
        }

        /// The volume or snapshot to copy.
        ///
        /// @param type `copy`, or empty to create an empty volume
        /// @param name of a volume, or `VOLUME/SNAPSHOT`
        /// @param location the member that holds it; empty to let the server locate it
        /// @param volumeOnly whether to copy without snapshots
        /// @param project empty for that of the new volume
        /// @param refreshExcludeOlder whether a refresh omits snapshots older than the target's
        ///   newest
        public record Source(
                String type,
                String name,
                String pool,
                String location,
                String project,
                boolean volumeOnly,
                boolean refresh,
                boolean refreshExcludeOlder) {
            public static final Source NONE = new Source("", "", "", "", "", false, false);

            public Source {
                type = Absent.text(type);
                name = Absent.text(name);
                pool = Absent.text(pool);
                location = Absent.text(location);
                project = Absent.text(project);
            }

            public Source(
                    String type,
                    String name,
                    String pool,
                    String location,
                    String project,
                    boolean volumeOnly,
                    boolean refresh) {
                this(type, name, pool, location, project, volumeOnly, refresh, false);
            }
        }
    }
}
