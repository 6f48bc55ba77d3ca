package dev.pileus.model.instances.spice;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;

/// What QEMU 10 sent for a screen of 16 by 16 pixels. The recordings also seed the fuzzer.
final class RecordedSpice {
    private RecordedSpice() {}

    static byte[] link() throws IOException {
        return read("linksAreReadOrRefused/reply");
    }

    /// Returns what follows the link on `main`, `inputs`, `cursor` or `display`.
    static byte[] messages(String channel) throws IOException {
        return read("messagesAreReadOrRefused/" + channel);
    }

    /// Returns a channel that receives these bytes and then ends.
    static SpiceChannel channel(byte[] received) {
        return channel(received, OutputStream.nullOutputStream());
    }

    static SpiceChannel channel(byte[] received, OutputStream sent) {
        return new SpiceChannel(
                new SpiceTransport.Stream(new ByteArrayInputStream(received), sent, sent),
                Duration.ofMinutes(1));
    }

    private static byte[] read(String name) throws IOException {
        try (var file = RecordedSpice.class.getResourceAsStream("SpiceFuzzTestInputs/" + name)) {
            return Objects.requireNonNull(file, name).readAllBytes();
        }
    }
}
