package dev.pileus.domain.transfer;

import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.storage.ImportQuota;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles.Taking;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import java.util.List;

/// Brings a volume up to date with a source volume. All differences are applied to a clone first,
/// so that a source that fails half way leaves the volume, possibly the only backup, unchanged. The
/// refresh commits by renaming the new files to [Purpose#RESTORED], which crash recovery puts in
/// place. Thread-safe.
public final class VolumeRefresh {
    private final VolumeDifferences differences;

    public VolumeRefresh(VolumeDifferences differences) {
        this.differences = differences;
    }

    /// The steps of a refresh that differ between instances and custom volumes, and between kinds
    /// of sources.
    public interface RefreshSteps {
        /// Creates the temporary clone of the volume that is being refreshed.
        void createClone(PoolVolume volume, PoolVolume clone) throws InterruptedException;

        /// Writes the source's new snapshots, and then its files, into the temporary clone of the
        /// volume that is being refreshed.
        void fetch(PoolVolume clone) throws InterruptedException;

        /// Checks, just before the refresh commits, that the volume may still be replaced; throws
        /// if not.
        void confirm();

        /// Deletes the snapshots that the source lacks. Called last, so that a failed refresh keeps
        /// them.
        void deleteSurplus();

        /// Stores the database row of a new snapshot and calls `take` to create its files. First
        /// deletes another snapshot that has this name.
        void record(String snapshot, Taking take) throws InterruptedException;
    }

    /// The source of a `copy --refresh`, in this cluster or on another server. It writes the new
    /// snapshots and files into a temporary clone of the target volume.
    @FunctionalInterface
    public interface RefreshSource {
        /// Writes the new snapshots, oldest first, and then the files.
        void update(PoolVolume clone, List<String> snapshots) throws InterruptedException;

        /// Creates the temporary clone that [#update] writes into.
        default void createClone(PoolVolume volume, PoolVolume clone) throws InterruptedException {
            clone.createFrom(volume, VolumeDriver.CURRENT, VolumeSettings.DEFAULT);
        }

        /// Returns a `RefreshSource` that first applies the target volume's quota to the temporary
        /// clone, so that the transfer cannot write more than that.
        default RefreshSource within(ImportQuota quota) {
            return (clone, snapshots) -> {
                if (quota.settings().size() > 0) {
                    clone.resize(quota.settings().size());
                }
                update(clone, snapshots);
                quota.check(clone);
            };
        }
    }

    /// Refreshes a volume that is not in use.
    ///
    /// @param snapshots the new snapshots, oldest first
    public void run(Held held, PoolVolume volume, List<String> snapshots, RefreshSteps steps)
            throws InterruptedException {
        var clone = volume.temporary(Purpose.REFRESH, held.row());
        var incoming = volume.temporary(Purpose.INCOMING, held.row());
        var restored = volume.temporary(Purpose.RESTORED, held.row());
        volume.replaceWith(restored);
        try {
            steps.createClone(volume, clone);
            steps.fetch(clone);
            if (!snapshots.isEmpty()) {
                incoming.createFrom(clone, VolumeDriver.CURRENT, VolumeSettings.DEFAULT);
            }
            VolumeMoves.commitRestore(
                    snapshots.isEmpty() ? clone : incoming, restored, steps::confirm);
            if (!snapshots.isEmpty()) {
                replay(clone, volume, snapshots, steps);
                // Renames the staged files before deleting them, or recovery could restore a
                // half-deleted copy.
                restored.moveTo(incoming);
            }
            steps.deleteSurplus();
        } finally {
            clone.delete();
            incoming.delete();
            volume.replaceWith(restored);
        }
    }

    /// Transfers the new snapshots and the files from the clone to the volume, since snapshots
    /// cannot be moved between volumes.
    private void replay(
            PoolVolume clone, PoolVolume volume, List<String> snapshots, RefreshSteps steps)
            throws InterruptedException {
        differences.describe(
                volume,
                description -> {
                    try (var outgoing = differences.to(description)) {
                        for (var snapshot : snapshots) {
                            steps.record(
                                    snapshot,
                                    name ->
                                            outgoing.send(
                                                    clone,
                                                    snapshot,
                                                    stream ->
                                                            differences.receive(
                                                                    volume, name, stream)));
                        }
                        outgoing.send(
                                clone,
                                VolumeDriver.CURRENT,
                                stream ->
                                        differences.receive(volume, VolumeDriver.CURRENT, stream));
                    }
                });
    }
}
