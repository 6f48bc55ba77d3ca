package dev.pileus.api.backups;

import dev.pileus.api.StorageVolume;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;

/// Converts the description in a backup archive from format 2, which LXD writes since 6.4, to
/// format 1, which every server reads.
public final class BackupMetadata {
    private BackupMetadata() {}

    /// Returns the `config` of an index, or a `backup.yaml`, in format 1. Other formats than 2 are
    /// returned as they are. Drops the records of attached volumes and their pools: the archive has
    /// none of their files, and no import reads them.
    public static YamlNode inFormatOne(YamlNode config) {
        if (config.get("version").number() != 2) {
            return config;
        }
        var result = new LinkedHashMap<String, Object>(config.entries());
        result.keySet().removeAll(List.of("version", "instance", "volumes", "pools"));
        boolean ofInstance = config.get("instance").isMap();
        if (ofInstance) {
            result.put("container", config.get("instance"));
        }
        config.get("volumes").items().stream()
                .filter(one -> one.get("type").text().equals(StorageVolume.CUSTOM) != ofInstance)
                .findFirst()
                .ifPresent(own -> {
                    var volume = new LinkedHashMap<>(own.entries());
                    volume.remove("snapshots");
                    result.put("volume", volume);
                    result.put("volume_snapshots", own.get("snapshots").items());
                });
        // The pool of the root disk is the first.
        config.get("pools").items().stream().findFirst().ifPresent(one -> result.put("pool", one));
        return YamlReader.read(YamlWriter.write(result));
    }
}
