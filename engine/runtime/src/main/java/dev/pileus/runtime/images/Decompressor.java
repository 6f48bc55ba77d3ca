package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.apparmor.ArchiveSandbox;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/// Reads a compressed file through the host's program for its format.
final class Decompressor {
    private Decompressor() {}

    /// Reads the decompressed bytes to their end.
    @FunctionalInterface
    interface ContentReader {
        void read(InputStream content) throws IOException;
    }

    /// Passes the content of a file to a reader.
    ///
    /// @throws IOException with the program's message if it fails
    static void read(Path file, Compression compression, ContentReader reader) throws IOException {
        try (var tool = HostPipe.from(file, compression.unpacker(), ArchiveSandbox.reading(file))) {
            var output = new BufferedInputStream(tool.output());
            output.mark(1);
            if (output.read() < 0) {
                // Reports a failure, such as the memory limit, instead of empty content.
                requireSuccess(tool);
            }
            output.reset();
            reader.read(output);
            requireSuccess(tool);
        }
    }

    private static void requireSuccess(HostPipe tool) throws IOException {
        try {
            tool.requireSuccess(400);
        } catch (ApiException e) {
            throw new IOException(e.text(), e);
        }
    }
}
