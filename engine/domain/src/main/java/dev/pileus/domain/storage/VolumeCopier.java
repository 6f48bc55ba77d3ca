package dev.pileus.domain.storage;

import java.util.List;

/// Copies a volume with its snapshots within this member.
@FunctionalInterface
public interface VolumeCopier {
    /// Copies each snapshot in the way of the drivers, which between pools means in full.
    VolumeCopier BY_DRIVERS = PoolVolume::createCopyOf;

    /// Has the effect of [PoolVolume#createCopyOf].
    void copy(PoolVolume target, PoolVolume source, List<String> snapshots, VolumeSettings settings)
            throws InterruptedException;
}
