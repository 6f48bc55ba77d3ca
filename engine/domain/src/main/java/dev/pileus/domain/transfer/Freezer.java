package dev.pileus.domain.transfer;

import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName.Purpose;

/// Keeps the writers of a volume from running while its files are read.
@FunctionalInterface
public interface Freezer {
    /// The freezer that lets the files change.
    Freezer NONE = Reading::run;

    void whileFrozen(Reading reading) throws InterruptedException;

    /// Runs a reading only if every writer is stopped or paused, and does not keep them so.
    ///
    /// @return false if a writer runs
    /// @throws dev.pileus.api.ApiException 409 if a writer has run during the reading
    default boolean whileIdle(Reading reading) throws InterruptedException {
        reading.run();
        return true;
    }

    /// Returns the freezer that a snapshot or clone of a volume needs.
    default Freezer unlessAtomic(PoolVolume volume) {
        return volume.isAtomic() ? NONE : this;
    }

    /// Takes a snapshot that holds one moment.
    default void snapshot(PoolVolume volume, String name) throws InterruptedException {
        unlessAtomic(volume).whileFrozen(() -> volume.snapshot(name));
    }

    /// Passes the name of a temporary snapshot to `reading`. Recovery deletes the snapshot if the
    /// daemon dies meanwhile.
    ///
    /// @param row the ID of the volume's owner, whose lock the caller holds
    default void readSnapshot(PoolVolume volume, long row, SnapshotReading reading)
            throws InterruptedException {
        var name = Purpose.SNAPSHOT.of(row);
        try {
            snapshot(volume, name);
            reading.run(name);
        } finally {
            volume.deleteSnapshot(name);
        }
    }

    /// Work that reads a volume's current files.
    @FunctionalInterface
    interface Reading {
        void run() throws InterruptedException;
    }

    /// Work that reads the snapshot of the given name.
    @FunctionalInterface
    interface SnapshotReading {
        void run(String snapshot) throws InterruptedException;
    }
}
