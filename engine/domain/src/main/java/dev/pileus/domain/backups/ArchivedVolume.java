package dev.pileus.domain.backups;

import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.domain.storage.VolumeDriver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The custom volume in a backup archive, as this server is to create it.
///
/// @param directories the archive directories to extract: one for each snapshot, then the one with
///   the volume's current files
record ArchivedVolume(
        NewVolume volume, List<VolumeSnapshot> snapshots, List<ArchivedFiles> directories) {
    private static final String DISK_IDS = "volatile.idmap.last";

    /// Reads the custom volume and its snapshots from an archive's index.
    ///
    /// @param name empty for the archived name
    /// @throws ApiException 400 if the description is incomplete
    static ArchivedVolume read(ArchiveIndex index, String name, Instant now) {
        var described = index.described("volume");
        var snapshots = new ArrayList<VolumeSnapshot>();
        var directories = new ArrayList<ArchivedFiles>();
        index.describedSnapshots("volume_snapshots")
                .forEach((title, snapshot) -> {
                    snapshots.add(
                            new VolumeSnapshot(
                                    title,
                                    snapshot.get("description").text(),
                                    config(snapshot),
                                    StorageVolume.FILESYSTEM,
                                    ArchiveIndex.moment(snapshot, "created_at").orElse(now),
                                    ArchiveIndex.expiry(snapshot, now).orElse(null)));
                    directories.add(
                            ArchivedFiles.of(ArchiveKind.VOLUME, title, snapshot, DISK_IDS));
                });
        directories.add(
                ArchivedFiles.of(ArchiveKind.VOLUME, VolumeDriver.CURRENT, described, DISK_IDS));
        var volume =
                new NewVolume(
                        name.isEmpty() ? index.name() : name,
                        StorageVolume.CUSTOM,
                        StorageVolume.FILESYSTEM,
                        described.get("description").text(),
                        config(described),
                        NewVolume.Source.NONE);
        return new ArchivedVolume(volume, snapshots, directories);
    }

    private static Map<String, String> config(YamlNode described) {
        return PortableKeys.ofVolume(ArchiveIndex.keys(described.get("config")));
    }
}
