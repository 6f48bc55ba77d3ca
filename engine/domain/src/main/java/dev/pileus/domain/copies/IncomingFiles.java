package dev.pileus.domain.copies;

import dev.pileus.domain.copies.CopyLink.Selection;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.transfer.VolumeDifferences;
import java.util.List;

/// Fetches the files of one copy from the source, into a volume with a temporary name.
record IncomingFiles(VolumeDifferences differences, CopyLink link, boolean ofInstance) {
    /// Requests the given snapshots and the current files from the source server, and writes them
    /// to an empty volume.
    ///
    /// @param snapshots the oldest first
    void fill(PoolVolume staged, List<String> snapshots) throws InterruptedException {
        link.send(new Selection(snapshots, false));
        receive(staged, snapshots);
    }

    /// Refreshes a clone of the existing volume from the source server, which sends only the
    /// differences.
    ///
    /// @param snapshots the new ones, oldest first
    void update(PoolVolume clone, List<String> snapshots) throws InterruptedException {
        link.send(new Selection(snapshots, true));
        differences.describe(clone, link::sendStream);
        receive(clone, snapshots);
    }

    private void receive(PoolVolume volume, List<String> snapshots) throws InterruptedException {
        for (var snapshot : snapshots) {
            receive(volume, snapshot);
        }
        receive(volume, VolumeDriver.CURRENT);
        link.progress().refuseCancellation();
    }

    private void receive(PoolVolume volume, String snapshot) throws InterruptedException {
        var stream = link.receiveStream(Long.MAX_VALUE);
        if (ofInstance) {
            differences.receiveForeignInstance(volume, snapshot, stream);
        } else {
            differences.receive(volume, snapshot, stream);
        }
    }
}
