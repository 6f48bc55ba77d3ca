package dev.pileus.domain.storage;

/// Provides the files of a new instance or custom volume from outside the cluster.
@FunctionalInterface
public interface VolumeFiller {
    /// Writes the snapshots, oldest first, and then the current files.
    ///
    /// @param staged exists, is empty, and has a temporary name; the caller deletes it on failure
    void fill(PoolVolume staged) throws InterruptedException;
}
