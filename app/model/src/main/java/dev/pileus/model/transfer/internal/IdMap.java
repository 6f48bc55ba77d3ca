package dev.pileus.model.transfer.internal;

import dev.pileus.api.Json;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/// The ranges by which a server has shifted the owners of files on its disk. An export holds the
/// shifted IDs, and another product may store the same files without a shift.
record IdMap(List<Range> ranges) {
    static final IdMap NONE = new IdMap(List.of());

    record Range(boolean users, boolean groups, long onDisk, long inside, long length) {}

    /// Reads the map of an instance, a snapshot or a volume; none if it is unset or unreadable.
    static IdMap of(Map<String, String> config) {
        var text =
                config.getOrDefault(
                        "volatile.last_state.idmap",
                        config.getOrDefault("volatile.idmap.last", "[]"));
        try {
            return new IdMap(
                    Json.mapper()
                            .readTree(text)
                            .valueStream()
                            .map(one ->
                                    new Range(
                                            one.path("Isuid").asBoolean(),
                                            one.path("Isgid").asBoolean(),
                                            one.path("Hostid").asLong(),
                                            one.path("Nsid").asLong(),
                                            one.path("Maprange").asLong()))
                            .toList());
        } catch (JacksonException unreadable) {
            return NONE;
        }
    }

    boolean shifts() {
        return !ranges.isEmpty();
    }

    /// Returns the ID that the container sees; a distinct negative one if it is not mapped.
    long unshift(long id, boolean ofUser) {
        for (var range : ranges) {
            if ((ofUser ? range.users : range.groups)
                    && id >= range.onDisk
                    && id - range.onDisk < range.length) {
                return id - range.onDisk + range.inside;
            }
        }
        return shifts() ? -1 - id : id;
    }
}
