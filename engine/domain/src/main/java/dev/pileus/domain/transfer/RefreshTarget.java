package dev.pileus.domain.transfer;

import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.SnapshotSelection.SnapshotIdentity;
import dev.pileus.domain.transfer.VolumeRefresh.Taking;
import java.util.List;

/// An instance or custom volume of this member that a [RefreshProcedure] overwrites. Valid while
/// its lock is held.
///
/// @param <S> the row of a snapshot
public interface RefreshTarget<S> {
    PoolVolume volume();

    /// Returns its complete snapshots, oldest first.
    List<S> snapshots();

    SnapshotIdentity identity(S snapshot);

    /// Checks for the last time that it may be overwritten, by throwing.
    void confirm();

    /// Deletes the row and the files of one of its snapshots.
    void deleteSnapshot(S snapshot);

    /// Stores a row like that of the source's snapshot, before or after it calls `take`.
    void addSnapshot(S snapshot, Taking take) throws InterruptedException;

    /// Publishes the event of a completed refresh.
    void publishUpdate();
}
