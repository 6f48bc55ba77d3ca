package dev.pileus.domain.backups;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.domain.instances.creation.ImportedInstance;
import dev.pileus.domain.instances.creation.ImportedInstance.ImportedSnapshot;
import dev.pileus.domain.storage.VolumeDriver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The instance in an archive, as this server is to create it.
///
/// @param directories those to extract: the snapshots', then its own
record ArchivedInstance(ImportedInstance instance, List<ArchivedFiles> directories) {
    private static final String DISK_IDS = "volatile.last_state.idmap";

    /// Reads the instance and its snapshots from an archive's index, and applies the import
    /// options.
    ///
    /// @throws ApiException 400 if the description is incomplete
    static ArchivedInstance read(ArchiveIndex index, ImportOptions options, Instant now) {
        var described = index.described("container");
        var snapshots = new ArrayList<ImportedSnapshot>();
        var directories = new ArrayList<ArchivedFiles>();
        index.describedSnapshots("snapshots")
                .forEach((name, snapshot) -> {
                    snapshots.add(
                            new ImportedSnapshot(
                                    name,
                                    options.applyToSnapshot(content(snapshot)),
                                    ArchiveIndex.moment(snapshot, "created_at").orElse(now),
                                    ArchiveIndex.expiry(snapshot, now)
                                            .orElse(InstanceSnapshot.NEVER)));
                    directories.add(
                            ArchivedFiles.of(ArchiveKind.INSTANCE, name, snapshot, DISK_IDS));
                });
        directories.add(
                ArchivedFiles.of(ArchiveKind.INSTANCE, VolumeDriver.CURRENT, described, DISK_IDS));
        var expanded = devices(described.get("expanded_devices"));
        var ofRoot =
                expanded.entrySet().stream()
                        .filter(device -> "/".equals(device.getValue().get("path")))
                        .map(device ->
                                options.devices()
                                        .getOrDefault(device.getKey(), Map.of())
                                        .getOrDefault("pool", ""))
                        .findFirst();
        return new ArchivedInstance(
                new ImportedInstance(
                        options.name().isEmpty() ? index.name() : options.name(),
                        options.applyTo(content(described), expanded),
                        options.pool().isEmpty() ? ofRoot.orElse("") : options.pool(),
                        index.pool(),
                        snapshots),
                directories);
    }

    /// Reads an instance or snapshot as stateless, since this server cannot restore memory.
    static InstanceUpdate content(YamlNode described) {
        return new InstanceUpdate(
                described.get("architecture").text(),
                PortableKeys.ofInstance(ArchiveIndex.keys(described.get("config"))),
                devices(described.get("devices")),
                described.get("ephemeral").isTrue(),
                ArchiveIndex.texts(described.get("profiles")),
                false,
                described.get("description").text(),
                "");
    }

    static Map<String, Map<String, String>> devices(YamlNode map) {
        var devices = new TreeMap<String, Map<String, String>>();
        map.entries().forEach((name, keys) -> devices.put(name, ArchiveIndex.keys(keys)));
        return devices;
    }
}
