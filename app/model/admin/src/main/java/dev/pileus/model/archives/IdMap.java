package dev.pileus.model.archives;

import dev.pileus.api.Json;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/// The ranges by which a server has shifted the owners of files on its disk. An export holds the
/// shifted IDs, and another product may store the same files without a shift.
public record IdMap(List<Range> ranges) {
    public static final IdMap NONE = new IdMap(List.of());

    /// The tags of an ACL's entries for a named user and a named group.
    private static final int ACL_USER = 2;

    private static final int ACL_GROUP = 8;

    /// The length of a file capability without the ID of a root user, and the offset of its
    /// version.
    private static final int CAPABILITY = 20;

    private static final int REVISION = 3;

    public record Range(boolean users, boolean groups, long onDisk, long inside, long length) {}

    /// Reads the map of an instance, a snapshot or a volume; none if it is unset or unreadable.
    public static IdMap of(Map<String, String> config) {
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

    public boolean shifts() {
        return !ranges.isEmpty();
    }

    /// Returns an extended attribute, with one character per byte, as the container sees it.
    public String unshift(String attribute, String value) {
        var bytes =
                ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1))
                        .order(ByteOrder.LITTLE_ENDIAN);
        if (attribute.startsWith("system.posix_acl_")) {
            // A version is followed by entries of a tag, permissions and an ID.
            for (int id = Long.BYTES; id + Integer.BYTES <= bytes.limit(); id += Long.BYTES) {
                int tag = bytes.getShort(id - Integer.BYTES);
                if (tag == ACL_USER || tag == ACL_GROUP) {
                    bytes.putInt(
                            id,
                            (int)
                                    unshift(
                                            Integer.toUnsignedLong(bytes.getInt(id)),
                                            tag == ACL_USER));
                }
            }
        } else if (attribute.equals("security.capability")
                && bytes.limit() == CAPABILITY + Integer.BYTES
                && unshift(Integer.toUnsignedLong(bytes.getInt(CAPABILITY)), true) == 0) {
            // Version 3 for the container's root user means what version 2 does.
            bytes.put(REVISION, (byte) 2).limit(CAPABILITY);
        }
        return new String(bytes.array(), 0, bytes.limit(), StandardCharsets.ISO_8859_1);
    }

    /// Returns the ID that the container sees; a distinct negative one if it is not mapped.
    public long unshift(long id, boolean ofUser) {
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
