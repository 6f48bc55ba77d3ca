package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.NewBackup;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.database.Database;
import dev.pileus.domain.backups.Archives.ArchiveWriter;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.Freezer;
import java.time.InstantSource;
import java.util.List;

/// Writes this member's instances and custom volumes to archives. Each stays locked meanwhile, so
/// that its files and snapshots are neither renamed nor deleted. Thread-safe.
public final class Exporter {
    private final Database database;
    private final InstanceAccess instances;
    private final VolumeAccess volumes;
    private final MomentReader moments;
    private final InstantSource time;

    public Exporter(
            Database database,
            InstanceAccess instances,
            VolumeAccess volumes,
            MomentReader moments,
            InstantSource time) {
        this.database = database;
        this.instances = instances;
        this.volumes = volumes;
        this.moments = moments;
        this.time = time;
    }

    /// Writes an instance or volume, and optionally its snapshots, to an archive while holding its
    /// lock.
    ///
    /// @throws ApiException 404 if it has been deleted, or has left this member
    void export(BackupOwner owner, NewBackup wanted, ArchiveWriter archive)
            throws InterruptedException {
        switch (owner.kind()) {
            case INSTANCE ->
                    instances
                            .locks()
                            .<RuntimeException>alone(
                                    owner.id(), _ -> instance(owner.id(), wanted, archive));
            case VOLUME ->
                    volumes.locks()
                            .<RuntimeException>alone(
                                    owner.id(), _ -> volume(owner.id(), wanted, archive));
        }
    }

    private void instance(long id, NewBackup wanted, ArchiveWriter archive)
            throws InterruptedException {
        var instance = instances.reload(id);
        var files = instances.volumes().whole(instance);
        var snapshots =
                wanted.withoutSnapshots()
                        ? List.<InstanceSnapshot>of()
                        : instances.snapshots().list(instance);
        var description =
                ArchiveDescription.of(
                        instance.withoutState(), snapshots, files.pool(), driver(files));
        addSnapshots(description, files, archive);
        var directory = ArchiveKind.INSTANCE.current();
        if (instances.isUp(instance)) {
            var freezer =
                    wanted.allowInconsistent() ? Freezer.NONE : instances.power().freezer(instance);
            moments.read(files, id, freezer, folder -> archive.addTree(directory, folder));
        } else {
            addIdle(directory, files, archive);
        }
        archive.addText(
                ArchiveKind.INSTANCE_CONFIG,
                YamlWriter.write(description.config()),
                time.instant());
    }

    private void volume(long id, NewBackup wanted, ArchiveWriter archive)
            throws InterruptedException {
        var volume = volumes.reload(id);
        var files = volumes.files(volume);
        var snapshots =
                wanted.withoutSnapshots() ? List.<VolumeSnapshot>of() : volumes.snapshots(volume);
        addSnapshots(
                ArchiveDescription.of(
                        volumes.service().show(volume), snapshots, files.pool(), driver(files)),
                files,
                archive);
        var freezer = wanted.allowInconsistent() ? Freezer.NONE : volumes.freezer(volume);
        moments.read(
                files,
                id,
                freezer,
                folder -> archive.addTree(ArchiveKind.VOLUME.current(), folder));
    }

    /// Adds `index.yaml`, which importers expect as the archive's first entry, and then the files
    /// of each snapshot.
    private void addSnapshots(
            ArchiveDescription description, PoolVolume files, ArchiveWriter archive)
            throws InterruptedException {
        archive.addText(ArchiveKind.INDEX, description.index(), time.instant());
        for (var name : description.snapshots()) {
            try (var snapshot = files.openSnapshot(name)) {
                archive.addTree(description.kind().snapshot(name), snapshot.path());
            }
        }
    }

    /// Archives the files of a stopped instance directly, without a temporary snapshot, which a
    /// full pool would refuse.
    private static void addIdle(String directory, PoolVolume files, ArchiveWriter archive)
            throws InterruptedException {
        var wasMounted = files.isMounted();
        try {
            archive.addTree(directory, files.mount());
        } finally {
            if (!wasMounted) {
                files.unmount();
            }
        }
    }

    private String driver(PoolVolume files) {
        return database.read(reader ->
                reader.select("SELECT driver FROM storage_pools WHERE name = ?", files.pool())
                        .only()
                        .text("driver"));
    }
}
