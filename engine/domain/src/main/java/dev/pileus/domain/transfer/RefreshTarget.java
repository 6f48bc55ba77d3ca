package dev.pileus.domain.transfer;

import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles.Taking;
import dev.pileus.domain.transfer.SnapshotSelection.SnapshotIdentity;
import java.util.List;

/// An instance or custom volume of this member that a [RefreshProcedure] overwrites. Valid while
/// its lock is held.
///
/// @param <S> the row of a snapshot
public interface RefreshTarget<S> {
    PoolVolume volume();

    /// Returns the target's complete snapshots, oldest first.
    List<S> snapshots();

    SnapshotIdentity identity(S snapshot);

    /// Checks, just before the refresh commits, that the target may still be overwritten; throws if
    /// not.
    void confirm();

    /// Deletes the database row and the files of one of the target's snapshots.
    void deleteSnapshot(S snapshot);

    /// Adds a copy of a source snapshot to the target: stores its database row and calls `take` to
    /// create its files, in either order.
    void addSnapshot(S snapshot, Taking take) throws InterruptedException;

    /// Publishes the event of a completed refresh.
    void publishUpdate();
}
