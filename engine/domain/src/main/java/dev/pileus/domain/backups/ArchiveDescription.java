package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import tools.jackson.core.type.TypeReference;

/// The metadata that an exported archive holds about its instance or volume, in Incus' format.
///
/// @param driver the name of the pool's storage driver
/// @param snapshots their names, oldest first
/// @param config the documents that Incus expects in `backup.yaml`
record ArchiveDescription(
        ArchiveKind kind,
        String name,
        String pool,
        String driver,
        List<String> snapshots,
        Map<String, Object> config) {
    static ArchiveDescription of(
            Instance instance, List<InstanceSnapshot> snapshots, String pool, String driver) {
        return of(instance, snapshots, pool, driver, PortableKeys::ofInstance);
    }

    /// Describes an instance and its snapshots with the selected configuration keys.
    static ArchiveDescription of(
            Instance instance,
            List<InstanceSnapshot> snapshots,
            String pool,
            String driver,
            UnaryOperator<Map<String, String>> select) {
        var config = new LinkedHashMap<String, Object>();
        config.put("container", portable(instance, select));
        config.put(
                "snapshots",
                snapshots.stream().map(snapshot -> portable(snapshot, select)).toList());
        // Describes the pool without its config keys, which restricted clients may not read.
        config.put(
                "pool", new TreeMap<>(Map.of("name", pool, "driver", driver, "config", Map.of())));
        config.put(
                "volume",
                new StorageVolume(
                        Map.of(),
                        "",
                        instance.name(),
                        Instance.CONTAINER,
                        List.of(),
                        instance.location(),
                        StorageVolume.FILESYSTEM,
                        instance.project(),
                        instance.createdAt()));
        config.put(
                "volume_snapshots",
                snapshots.stream()
                        .map(one ->
                                new VolumeSnapshot(
                                        one.name(),
                                        "",
                                        Map.of(),
                                        StorageVolume.FILESYSTEM,
                                        one.createdAt(),
                                        one.expiresAt()))
                        .toList());
        return new ArchiveDescription(
                ArchiveKind.INSTANCE,
                instance.name(),
                pool,
                driver,
                snapshots.stream().map(InstanceSnapshot::name).toList(),
                config);
    }

    static ArchiveDescription of(
            StorageVolume volume, List<VolumeSnapshot> snapshots, String pool, String driver) {
        var config = new LinkedHashMap<String, Object>();
        config.put("volume", portable(volume, PortableKeys::ofVolume));
        config.put(
                "volume_snapshots",
                snapshots.stream()
                        .map(one -> portable(dated(one), PortableKeys::ofVolume))
                        .toList());
        return new ArchiveDescription(
                ArchiveKind.VOLUME,
                volume.name(),
                pool,
                driver,
                snapshots.stream().map(VolumeSnapshot::name).toList(),
                config);
    }

    /// Gives a snapshot an expiry date, without which the daemon of LXD 5.0 crashes on import.
    private static VolumeSnapshot dated(VolumeSnapshot snapshot) {
        return new VolumeSnapshot(
                snapshot.name(),
                snapshot.description(),
                snapshot.config(),
                snapshot.contentType(),
                snapshot.createdAt(),
                Objects.requireNonNullElse(snapshot.expiresAt(), InstanceSnapshot.NEVER));
    }

    /// Returns the JSON form of a record, with only the selected configuration keys.
    private static Map<String, Object> portable(
            Object record, UnaryOperator<Map<String, String>> select) {
        var fields =
                Json.mapper().convertValue(record, new TypeReference<TreeMap<String, Object>>() {});
        for (var field : List.of("config", "expanded_config")) {
            fields.computeIfPresent(
                    field,
                    (_, keys) ->
                            select.apply(
                                    Json.mapper()
                                            .convertValue(
                                                    keys,
                                                    new TypeReference<Map<String, String>>() {})));
        }
        return fields;
    }

    /// Returns the YAML of the archive's `backup/index.yaml` entry.
    ///
    /// @throws ApiException 400 if it is too large to be imported again
    String index() {
        var index = new LinkedHashMap<String, Object>();
        index.put("name", name);
        index.put("backend", driver);
        index.put("pool", pool);
        index.put("snapshots", snapshots);
        index.put("optimized", false);
        index.put("optimized_header", false);
        index.put("type", kind.type());
        index.put("config", config);
        var text = YamlWriter.write(index);
        try {
            var _ = YamlReader.read(text);
        } catch (YamlException e) {
            throw new ApiException(
                    400,
                    "The backup could not be imported again; export it without its snapshots: "
                            + e.getMessage());
        }
        return text;
    }
}
