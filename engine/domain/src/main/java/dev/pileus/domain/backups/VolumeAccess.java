package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.volumes.CustomVolumes;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.domain.volumes.VolumesService;
import java.util.List;

/// Reads this member's custom volumes for exports and for copies to other servers.
public record VolumeAccess(
        Database database, VolumesService service, CustomVolumes volumes, KeyedLocks locks) {
    /// Reloads a volume whose lock is held.
    ///
    /// @throws ApiException 404 if it is incomplete, deleted or on another member
    public StoredVolume reload(long id) {
        return database.readLatest(Volumes::all).stream()
                .filter(found -> found.id() == id && found.whole() && service.isHere(found))
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "Storage volume not found"));
    }

    /// Returns the files of a volume whose lock is held, after finishing an interrupted restore.
    public PoolVolume files(StoredVolume volume) {
        return volumes.whole(volume);
    }

    public Freezer freezer(StoredVolume volume) {
        return volumes.freezer(volume);
    }

    /// Returns the complete snapshots of a volume.
    public List<VolumeSnapshot> snapshots(StoredVolume volume) {
        return volume.wholeSnapshots().stream().map(StoredVolumeSnapshot::shown).toList();
    }
}
