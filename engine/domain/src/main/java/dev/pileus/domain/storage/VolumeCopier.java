package dev.pileus.domain.storage;

import java.util.List;

/// Copies a volume with its snapshots within this member.
@FunctionalInterface
public interface VolumeCopier {
    /// Creates the target volume as a copy of the source with the given snapshots, oldest first,
    /// replacing an existing volume, as [PoolVolume#createCopyOf] does.
    void copy(PoolVolume target, PoolVolume source, List<String> snapshots, VolumeSettings settings)
            throws InterruptedException;

    /// Creates the target volume with the files of a snapshot, replacing an existing volume.
    default void copySnapshot(
            PoolVolume target, PoolVolume source, String snapshot, VolumeSettings settings)
            throws InterruptedException {
        target.createFrom(source, snapshot, settings);
    }
}
