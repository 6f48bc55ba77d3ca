package dev.pileus.domain.storage;

import java.util.List;

/// Opens the storage pools of this member. Thread-safe.
@FunctionalInterface
public interface LocalPools {
    /// Returns the driver for the volumes of a storage pool on this member.
    ///
    /// @throws ApiException 404 if there is no such pool, 400 if it is not created on this member,
    ///   500 if it cannot be activated
    VolumeDriver volumes(String pool);

    /// Returns a pool's `volume.size` in bytes; 0 if it has none.
    default long defaultSize(String pool) {
        return 0;
    }

    default PoolVolume volume(String pool, VolumeName name) {
        return new PoolVolume(pool, volumes(pool), name);
    }

    /// Lists the volumes of one kind in several pools. A pool that fails is logged and left out, so
    /// that it does not hold up the work on the others.
    default Inventory inventory(List<String> pools, VolumeName.Kind kind) {
        return Inventory.of(this, pools, kind);
    }
}
