package dev.pileus.api;

import java.time.Instant;

/// An archive of an instance or a custom volume that a server stores.
///
/// @param expiresAt [InstanceSnapshot#NEVER] if it does not expire
/// @param instanceOnly whether it is of an instance, without its snapshots
/// @param volumeOnly whether it is of a volume, without its snapshots
public record Backup(
        String name,
        Instant createdAt,
        Instant expiresAt,
        boolean instanceOnly,
        boolean volumeOnly,
        boolean optimizedStorage) {
    public Backup {
        name = Absent.text(name);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
        expiresAt = expiresAt == null ? InstanceSnapshot.NEVER : expiresAt;
    }
}
