package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The map by which Incus or LXD has shifted the owners of files on disk, as they do where the
/// kernel offers no idmapped mount. This server stores the IDs that the container sees.
public record DiskIdMap(List<Range> ranges) {
    private static final long ID_COUNT = 1L << 32;

    /// The maximum number of ranges in an ID map: the kernel's limits for users and for groups,
    /// together.
    private static final int MOST_RANGES = 680;

    public DiskIdMap {
        ranges = List.copyOf(ranges);
    }

    /// Consecutive IDs that begin at `host` on disk and at `inside` in the container.
    public record Range(boolean users, boolean groups, long host, long inside, long count) {
        private boolean isValid() {
            return LongStream.of(host, inside, count).allMatch(id -> id >= 0 && id < ID_COUNT)
                    && Math.max(host, inside) + count < ID_COUNT;
        }
    }

    /// Parses the JSON ID map in a config key; a missing key stands for an empty map.
    ///
    /// @throws ApiException 400 if the value is no ID map
    static DiskIdMap of(Map<String, String> config, String key) {
        var value = config.getOrDefault(key, "");
        try {
            var list = Json.mapper().readTree(value.isBlank() ? "[]" : value);
            var ranges = list.valueStream().map(DiskIdMap::range).toList();
            if ((list.isArray() || list.isNull())
                    && ranges.size() <= MOST_RANGES
                    && ranges.stream().allMatch(Range::isValid)) {
                return new DiskIdMap(ranges);
            }
        } catch (JacksonException e) {
            // Falls through to the 400 error for an invalid ID map.
        }
        throw new ApiException(400, "The backup has an invalid ID map in \"%s\"".formatted(key));
    }

    private static Range range(JsonNode node) {
        return new Range(
                node.path("Isuid").booleanValue(),
                node.path("Isgid").booleanValue(),
                node.path("Hostid").longValue(),
                node.path("Nsid").longValue(),
                node.path("Maprange").longValue());
    }

    /// Returns the UID that the container sees for a UID on disk; a UID outside the map is returned
    /// unchanged. IDs are unsigned.
    public int user(int id) {
        return inside(id, Range::users);
    }

    /// Returns the GID that the container sees for a GID on disk; a GID outside the map is returned
    /// unchanged. IDs are unsigned.
    public int group(int id) {
        return inside(id, Range::groups);
    }

    private int inside(int id, Predicate<Range> applies) {
        var host = Integer.toUnsignedLong(id);
        for (var range : ranges) {
            if (applies.test(range) && host >= range.host && host < range.host + range.count) {
                return (int) (host - range.host + range.inside);
            }
        }
        return id;
    }
}
