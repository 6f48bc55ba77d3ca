package dev.pileus.api;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot of a storage volume.
///
/// @param name in lists prefixed with the volume's name: `VOLUME/SNAPSHOT`
/// @param expiresAt null when it does not expire
public record VolumeSnapshot(
        String name,
        String description,
        Map<String, String> config,
        String contentType,
        Instant createdAt,
        @Nullable Instant expiresAt) {
    public VolumeSnapshot {
        name = Absent.text(name);
        description = Absent.text(description);
        config = Absent.map(config);
        contentType = Absent.text(contentType);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
    }

    /// Returns the writable fields of the snapshot, as the body of a `PUT`.
    public VolumeSnapshotUpdate writable() {
        return new VolumeSnapshotUpdate(description, expiresAt);
    }

    /// Body of `POST …/volumes/TYPE/NAME/snapshots`.
    ///
    /// @param name empty to let the server generate one
    public record NewVolumeSnapshot(String name, String description, @Nullable Instant expiresAt) {
        public NewVolumeSnapshot {
            name = Absent.text(name);
            description = Absent.text(description);
        }
    }

    /// Body of `PUT …/volumes/TYPE/NAME/snapshots/SNAPSHOT`.
    public record VolumeSnapshotUpdate(String description, @Nullable Instant expiresAt) {
        public VolumeSnapshotUpdate {
            description = Absent.text(description);
        }
    }
}
