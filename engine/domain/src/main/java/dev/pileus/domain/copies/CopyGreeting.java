package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The first message in both directions of a copy between servers, which names the version of the
/// protocol.
///
/// It is also a protocol buffer. Parsed as Incus' `MigrationControl`, it reports a failure with
/// [#REFUSAL]. Parsed as a `MigrationHeader`, it is malformed, since Incus 6 and LXD would
/// otherwise take it for an offer without snapshots, and a refresh would delete their snapshots.
final class CopyGreeting {
    /// The error message for a peer that is not a Pileus engine. Shorter than 128 bytes, so that
    /// protobuf encodes its length in one byte.
    static final String REFUSAL =
            "A Pileus engine copies only to and from other Pileus engines. With Incus or LXD, use export and import";

    static final int VERSION = 1;

    /// The start of the greeting: protobuf field 3 with eight bytes, the last of which is the
    /// protocol version. The first is no valid protobuf tag, so that Incus and LXD fail to parse
    /// the greeting as a `MigrationHeader`.
    private static final byte[] MARK = {0x1a, 8, 0x07, 'p', 'i', 'l', 'e', 'u', 's'};

    /// The protobuf bytes that report a failure in Incus' `MigrationControl`: field 1, `success`,
    /// as false, and the tag of field 2, `message`.
    private static final byte[] FAILURE = {0x08, 0, 0x12};

    private CopyGreeting() {}

    static ByteBuffer of(int version) {
        var text = REFUSAL.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(MARK.length + FAILURE.length + text.length + 2)
                .put(MARK)
                .put((byte) version)
                .put(FAILURE)
                .put((byte) text.length)
                .put(text)
                .flip();
    }

    /// Reads the other server's greeting.
    ///
    /// @throws ApiException 400 at the first byte that is not of this protocol and version
    static void read(DataInputStream input) throws IOException {
        for (var expected : MARK) {
            if (input.readByte() != expected) {
                throw new ApiException(400, REFUSAL);
            }
        }
        var version = input.readUnsignedByte();
        if (version != VERSION) {
            throw new ApiException(
                    400,
                    "The servers copy with the protocol versions %d and %d: upgrade the older one, or use export and import"
                            .formatted(VERSION, version));
        }
        input.skipNBytes(FAILURE.length);
        input.skipNBytes(input.readUnsignedByte());
    }
}
