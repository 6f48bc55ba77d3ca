package dev.pileus.model.cluster;

import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import tools.jackson.databind.JsonNode;

/// What a member has last reported about itself, unabridged, as a placement scriptlet sees it.
///
/// @param state empty if the server does not report it
/// @param resources empty if they could not be read
/// @param lostPools the server's error for each pool whose directory or disk it cannot reach
public record MemberReport(
        Optional<MemberState> state,
        Optional<PackedJson> resources,
        Map<String, String> lostPools) {
    public static final MemberReport NONE =
            new MemberReport(Optional.empty(), Optional.empty(), Map.of());

    public MemberReport {
        lostPools = Map.copyOf(lostPools);
    }

    /// A compressed JSON document. The resources of a large host take 100 kB as text, and several
    /// times that as a tree.
    public static final class PackedJson {
        private final byte[] packed;

        private PackedJson(byte[] packed) {
            this.packed = packed;
        }

        public static PackedJson of(JsonNode json) {
            var bytes = new ByteArrayOutputStream();
            // the mapper closes the stream, which finishes the compression
            Json.mapper().writeValue(new DeflaterOutputStream(bytes), json);
            return new PackedJson(bytes.toByteArray());
        }

        public JsonNode unpack() {
            return Json.mapper()
                    .readTree(new InflaterInputStream(new ByteArrayInputStream(packed)));
        }

        /// Returns the compressed size in bytes.
        public int size() {
            return packed.length;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof PackedJson json && Arrays.equals(packed, json.packed);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(packed);
        }
    }
}
