package dev.pileus.client.exports;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.pileus.api.StorageVolume;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// An instance, custom volume or bucket to export.
///
/// @param pool empty for an instance
/// @param member the member that stores a volume or bucket; otherwise empty
public record ExportSource(
        String project,
        String pool,
        String member,
        String name,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean bucket) {
    public ExportSource {
        Stream.of(project, pool, member, name).forEach(Objects::requireNonNull);
    }

    public static ExportSource instance(String project, String name) {
        return new ExportSource(project, "", "", name, false);
    }

    public static ExportSource volume(String project, String pool, String member, String name) {
        return new ExportSource(project, pool, member, name, false);
    }

    /// Returns the segments of a path below `/1.0`.
    public List<String> path(String... below) {
        if (bucket) {
            return Stream.concat(
                            Stream.of("storage-pools", pool, "buckets", name), Stream.of(below))
                    .toList();
        }
        var own =
                pool.isEmpty()
                        ? Stream.of("instances", name)
                        : Stream.of("storage-pools", pool, "volumes", StorageVolume.CUSTOM, name);
        return Stream.concat(own, Stream.of(below)).toList();
    }
}
