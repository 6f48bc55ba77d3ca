package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.creation.ImportedInstance.ImportedSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The content of the `backup.yaml` beside an instance's files, from which the instance can be
/// recovered without a database. It has the format of an export's, with all volatile keys.
///
/// @param handle the name that the instance's volume had when the record was written
/// @param snapshots the oldest first
public record InstanceRecord(
        String handle,
        InstanceUpdate own,
        Map<String, Map<String, String>> expandedDevices,
        Instant createdAt,
        Instant lastUsedAt,
        List<ImportedSnapshot> snapshots) {
    private static final String VERSION_KEY = "pileus_record";
    private static final int VERSION = 1;

    /// Returns the YAML of an instance's record. It omits the snapshots if they would make it too
    /// large to be read.
    public static String format(
            StoredInstance instance, List<StoredInstanceSnapshot> snapshots, String driver) {
        var document = new LinkedHashMap<String, Object>();
        document.put(VERSION_KEY, VERSION);
        document.putAll(
                ArchiveDescription.of(
                                instance.withoutState(),
                                snapshots.stream().map(StoredInstanceSnapshot::shown).toList(),
                                InstanceVolumes.rootPool(instance.expandedDevices()),
                                driver,
                                TreeMap::new)
                        .config());
        var text = YamlWriter.write(document);
        var fits = text.getBytes(StandardCharsets.UTF_8).length <= YamlReader.LIMIT_MIB << 20;
        return fits || snapshots.isEmpty() ? text : format(instance, List.of(), driver);
    }

    /// Reads a record. An expiry date that has passed is dropped.
    ///
    /// @throws ApiException 400 if it is malformed, or this release has not written it
    public static InstanceRecord parse(byte[] yaml, Instant now) {
        try {
            var document = YamlReader.read(yaml);
            var instance = document.get("container");
            if (document.get(VERSION_KEY).number() != VERSION || !instance.isMap()) {
                throw new ApiException(
                        400, "Its backup.yaml was written by a newer Pileus or by another program");
            }
            return new InstanceRecord(
                    StoredInstance.handle(
                            instance.get("project").text(), instance.get("name").text()),
                    content(instance),
                    ArchivedInstance.devices(instance.get("expanded_devices")),
                    ArchiveIndex.moment(instance, "created_at").orElse(now),
                    ArchiveIndex.moment(instance, "last_used_at").orElse(Instant.EPOCH),
                    document.get("snapshots").items().stream()
                            .map(snapshot -> snapshot(snapshot, now))
                            .toList());
        } catch (YamlException e) {
            throw new ApiException(400, "Its backup.yaml is invalid: " + e.getMessage());
        }
    }

    private static ImportedSnapshot snapshot(YamlNode snapshot, Instant now) {
        return new ImportedSnapshot(
                snapshot.get("name").text(),
                content(snapshot),
                ArchiveIndex.moment(snapshot, "created_at").orElse(now),
                ArchiveIndex.expiry(snapshot, now).orElse(InstanceSnapshot.NEVER));
    }

    private static InstanceUpdate content(YamlNode described) {
        return ArchivedInstance.content(described)
                .withConfig(ArchiveIndex.keys(described.get("config")));
    }
}
