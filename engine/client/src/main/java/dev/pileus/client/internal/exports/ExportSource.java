package dev.pileus.client.internal.exports;

import dev.pileus.api.StorageVolume;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// An instance or custom volume to export.
///
/// @param pool empty for an instance
/// @param member the member that stores a volume; otherwise empty
public record ExportSource(String project, String pool, String member, String name) {
    public ExportSource {
        Stream.of(project, pool, member, name).forEach(Objects::requireNonNull);
    }

    public static ExportSource instance(String project, String name) {
        return new ExportSource(project, "", "", name);
    }

    /// Returns the segments of a path below `/1.0`.
    public List<String> path(String... below) {
        var own =
                pool.isEmpty()
                        ? Stream.of("instances", name)
                        : Stream.of("storage-pools", pool, "volumes", StorageVolume.CUSTOM, name);
        return Stream.concat(own, Stream.of(below)).toList();
    }
}
