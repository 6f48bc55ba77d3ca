package dev.pileus.domain.volumes;

import dev.pileus.domain.instances.VolumeFolders.PoolFolders;
import java.nio.file.Path;
import java.util.List;

/// Where custom volumes are on this member, laid out as the stock servers do. Safe for use by many
/// threads.
public final class VolumePaths {
    private final PoolFolders pools;

    public VolumePaths(PoolFolders pools) {
        this.pools = pools;
    }

    /// The folder of a volume.
    ///
    /// @param owner the project that owns the volume
    /// @throws dev.pileus.api.ApiException when the pool is not on this member
    public Path of(String pool, String owner, String name) {
        return pools.place(pool).resolve("custom").resolve(StoredVolume.handle(owner, name));
    }

    /// Returns the two parent folders of a pool's custom volumes and of their snapshots.
    List<Path> rooms(String pool) {
        return List.of(of(pool).resolve("custom"), of(pool).resolve("custom-snapshots"));
    }

    /// The folder of a pool.
    Path of(String pool) {
        return pools.place(pool);
    }

    Path of(StoredVolume volume) {
        return of(volume.pool(), volume.project(), volume.name());
    }

    /// The folder that holds all snapshots of a volume.
    Path snapshots(StoredVolume volume) {
        return pools.place(volume.pool()).resolve("custom-snapshots").resolve(volume.handle());
    }

    Path snapshot(StoredVolume volume, String snapshot) {
        return snapshots(volume).resolve(snapshot);
    }

    /// Everything that moves with a volume, for [dev.pileus.domain.instances.FolderMoves].
    List<Path> folders(StoredVolume volume) {
        return List.of(of(volume), snapshots(volume));
    }

    /// Returns the folders that move with one snapshot.
    List<Path> folders(StoredVolume volume, String snapshot) {
        return List.of(snapshot(volume, snapshot));
    }

    /// Returns the staging folder for a copy of another volume or of a snapshot, which later
    /// replaces the volume's folder.
    Path incoming(StoredVolume volume) {
        return of(volume).resolveSibling(".incoming." + volume.id());
    }

    /// Returns the folder that holds a completely copied snapshot during a restore, until it
    /// replaces the volume's folder.
    Path restored(StoredVolume volume) {
        return of(volume).resolveSibling(".restored." + volume.id());
    }
}
