package dev.pileus.domain.instances;

import java.util.Map;

/// The `source` of a disk on a custom volume: `VOLUME` or `VOLUME/PATH`.
///
/// @param path the file or directory in the volume; empty for the whole volume
public record VolumeSource(String volume, String path) {

    public static VolumeSource of(Map<String, String> disk) {
        var parts = disk.getOrDefault("source", "").split("/", 2);
        return new VolumeSource(parts[0], parts.length > 1 ? parts[1] : "");
    }
}
