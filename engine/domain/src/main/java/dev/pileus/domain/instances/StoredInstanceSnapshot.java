package dev.pileus.domain.instances;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import java.time.Instant;

/// A snapshot as it is in the database.
///
/// @param instance the row ID in `instances`
/// @param content the instance's local configuration when the snapshot was taken
/// @param expiresAt [InstanceSnapshot#NEVER] if it does not expire
/// @param revision incremented by every change
public record StoredInstanceSnapshot(
        long id,
        long instance,
        String name,
        InstanceUpdate content,
        Instant createdAt,
        Instant expiresAt,
        long revision) {
    /// Returns the API representation. Profile values are not stored, so the expanded configuration
    /// and devices equal the local ones.
    public InstanceSnapshot shown() {
        return new InstanceSnapshot(
                name,
                content.architecture(),
                content.config(),
                content.devices(),
                content.ephemeral(),
                content.config(),
                content.devices(),
                content.profiles(),
                content.stateful(),
                createdAt,
                expiresAt,
                Instant.EPOCH,
                content.description(),
                -1);
    }
}
