package dev.pileus.model.change;

import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.steps.ReleasedTasks;
import dev.pileus.model.internal.steps.VolumeSteps;
import java.time.Duration;

/// Copies and moves custom volumes within a step of a plan. Deletes an original or a copy only
/// after the server has listed the other one with all snapshots.
public final class VolumeTransfer {
    private VolumeTransfer() {}

    /// Copies a volume and waits for the copy. Servers cannot cancel a copy, so if the user has
    /// cancelled meanwhile, the finished copy is deleted.
    ///
    /// @param copy the name and member of the new volume, which must not exist yet
    /// @throws FailedException if the copy fails or the user has cancelled
    public static void copy(
            ServerApi server,
            String pool,
            StorageVolume volume,
            String targetPool,
            StorageVolume copy,
            Duration limit) {
        VolumeSteps.copy(ReleasedTasks.context(server), pool, volume, targetPool, copy, limit);
    }

    /// Moves a volume to another member by copying it and deleting the original. If the server
    /// refuses the deletion at once, as for a volume that has come into use, the copy is deleted.
    /// After any other failure the copy stays, since the original may be partly deleted.
    ///
    /// @throws ClientException if a request is refused and only the original remains
    /// @throws FailedException if the copy fails or is cancelled, or both volumes remain
    public static void move(
            ServerApi server, String pool, StorageVolume volume, String target, Duration limit) {
        VolumeSteps.move(ReleasedTasks.context(server), pool, volume, target, limit);
    }
}
