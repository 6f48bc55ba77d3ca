package dev.pileus.domain.storage;

import java.util.List;

/// Copies a volume with its snapshots within this member.
@FunctionalInterface
public interface VolumeCopier {
    /// The copier that uses only the storage drivers' own operations, which between pools copy each
    /// snapshot in full.
    VolumeCopier BY_DRIVERS = PoolVolume::createCopyOf;

    /// Creates the target volume as a copy of the source with the given snapshots, oldest first,
    /// replacing an existing volume, as [PoolVolume#createCopyOf] does.
    void copy(PoolVolume target, PoolVolume source, List<String> snapshots, VolumeSettings settings)
            throws InterruptedException;
}
