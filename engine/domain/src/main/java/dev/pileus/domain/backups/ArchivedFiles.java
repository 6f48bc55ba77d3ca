package dev.pileus.domain.backups;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.domain.storage.VolumeDriver;

/// The directory of an archive that holds a volume's files, or those of one of its snapshots.
///
/// @param snapshot may be [VolumeDriver#CURRENT]
/// @param ids the map by which the owners are shifted
record ArchivedFiles(String directory, String snapshot, DiskIdMap ids) {
    /// Returns the archive directory and ID map of a snapshot or of the current files, given their
    /// archived configuration.
    ///
    /// @param key the configuration key that holds the ID map
    static ArchivedFiles of(ArchiveKind kind, String snapshot, YamlNode described, String key) {
        return new ArchivedFiles(
                snapshot.equals(VolumeDriver.CURRENT) ? kind.current() : kind.snapshot(snapshot),
                snapshot,
                DiskIdMap.of(ArchiveIndex.keys(described.get("config")), key));
    }
}
