package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.transfer.VolumeDifferences.StreamSink;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Reads one moment of a volume that instances may write to, and freezes them as briefly as its
/// pool allows. Thread-safe.
public final class MomentReader {
    /// The bytes that a temporary copy must leave free, since the database may be on the same file
    /// system.
    private static final long RESERVE = 256L << 20;

    private final VolumeDifferences differences;

    /// The bytes that the copies in progress need.
    private final AtomicLong promised = new AtomicLong();

    public MomentReader(VolumeDifferences differences) {
        this.differences = differences;
    }

    /// Reads the files in a directory, which stay as they are meanwhile.
    @FunctionalInterface
    interface TreeReading {
        void run(Path folder) throws InterruptedException;
    }

    /// Reads a temporary snapshot if that costs nothing, the volume itself if no writer runs, and
    /// otherwise a temporary copy. Recovery deletes the snapshot or copy if the daemon dies.
    ///
    /// @param row the ID of the volume's owner, whose lock the caller holds
    /// @throws ApiException 400 if the pool has no room for the copy, 409 if a writer was started
    ///   or resumed while the volume itself was read
    void read(PoolVolume files, long row, Freezer freezer, TreeReading reading)
            throws InterruptedException {
        if (files.has(PoolFeature.COPY_ON_WRITE) || files.has(PoolFeature.MULTI_MOUNT)) {
            freezer.readSnapshot(
                    files,
                    row,
                    name -> {
                        try (var snapshot = files.openSnapshot(name)) {
                            reading.run(snapshot.path());
                        }
                    });
        } else if (!freezer.whileIdle(() -> reading.run(files.mount()))) {
            var copy = files.temporary(Purpose.INCOMING, row);
            try {
                copyIfRoom(files, copy, freezer);
                reading.run(copy.mount());
            } finally {
                copy.delete();
            }
        }
    }

    private void copyIfRoom(PoolVolume files, PoolVolume copy, Freezer freezer)
            throws InterruptedException {
        var size = PoolVolume.withMargin(files.sizeOfCopy());
        try {
            if (promised.addAndGet(size) > files.freeSpace() - RESERVE) {
                throw new ApiException(
                        400,
                        "Storage pool \"%s\" needs %s of free space for a temporary copy. Free that space, or pause or stop the instances that write to these files until the export has ended"
                                .formatted(files.pool(), Sizes.words(size + RESERVE)));
            }
            copy(files, copy, freezer);
        } finally {
            promised.addAndGet(-size);
        }
    }

    /// Copies the files while their writers run, and freezes those only for the changes since.
    private void copy(PoolVolume files, PoolVolume copy, Freezer freezer)
            throws InterruptedException {
        copy.create(VolumeSettings.DEFAULT);
        StreamSink sink = stream -> differences.receive(copy, VolumeDriver.CURRENT, stream);
        try (var outgoing = differences.toEmpty()) {
            outgoing.sendAhead(files, sink);
            freezer.whileFrozen(() -> outgoing.send(files, VolumeDriver.CURRENT, sink));
        }
    }
}
