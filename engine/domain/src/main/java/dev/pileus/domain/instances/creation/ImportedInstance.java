package dev.pileus.domain.instances.creation;

import dev.pileus.api.InstanceUpdate;
import java.time.Instant;
import java.util.List;

/// The definition of an instance that is imported from outside the cluster. Nothing in it has been
/// validated.
///
/// @param pool the pool that the client asked for; empty if it named none
/// @param formerPool the pool that the instance was in
/// @param snapshots the oldest first
public record ImportedInstance(
        String name,
        InstanceUpdate own,
        String pool,
        String formerPool,
        List<ImportedSnapshot> snapshots) {
    public ImportedInstance {
        snapshots = List.copyOf(snapshots);
    }

    /// A snapshot of an imported instance.
    ///
    /// @param expiresAt [dev.pileus.api.InstanceSnapshot#NEVER] if it does not expire
    public record ImportedSnapshot(
            String name, InstanceUpdate content, Instant createdAt, Instant expiresAt) {}
}
