package dev.pileus.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot of an instance.
///
/// @param name without the `INSTANCE/` prefix
/// @param expiresAt [#NEVER] if it does not expire
/// @param size in bytes; -1 if the server does not report it
public record InstanceSnapshot(
        String name,
        String architecture,
        Map<String, String> config,
        Map<String, Map<String, String>> devices,
        boolean ephemeral,
        Map<String, String> expandedConfig,
        Map<String, Map<String, String>> expandedDevices,
        List<String> profiles,
        boolean stateful,
        Instant createdAt,
        Instant expiresAt,
        Instant lastUsedAt,
        String description,
        long size) {
    /// The expiry of a snapshot that does not expire: Go's zero time.
    public static final Instant NEVER = Instant.parse("0001-01-01T00:00:00Z");

    public InstanceSnapshot {
        name = Absent.text(name);
        architecture = Absent.text(architecture);
        config = Absent.map(config);
        devices = Absent.maps(devices);
        expandedConfig = Absent.map(expandedConfig);
        expandedDevices = Absent.maps(expandedDevices);
        profiles = Absent.list(profiles);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
        expiresAt = expiresAt == null ? NEVER : expiresAt;
        lastUsedAt = lastUsedAt == null ? Instant.EPOCH : lastUsedAt;
        description = Absent.text(description);
    }

    /// The writable part of a snapshot.
    public record SnapshotUpdate(Instant expiresAt) {
        public SnapshotUpdate {
            expiresAt = expiresAt == null ? InstanceSnapshot.NEVER : expiresAt;
        }
    }

    /// Body of `POST /1.0/instances/NAME/snapshots`.
    ///
    /// @param name empty to let the server generate one
    /// @param stateful whether to include the memory of the instance's processes
    /// @param expiresAt null to apply `snapshots.expiry`
    public record NewSnapshot(String name, boolean stateful, @Nullable Instant expiresAt) {
        public NewSnapshot {
            name = Absent.text(name);
        }
    }
}
