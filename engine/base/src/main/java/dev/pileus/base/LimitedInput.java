package dev.pileus.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.ProxyInputStream;

/// A stream that fails once more bytes than its limit have been read. Its static methods read whole
/// files with a limit, since a path may name a disk image or an endless device.
public final class LimitedInput extends ProxyInputStream {
    /// The limit in bytes for a key, a certificate, a passphrase or a single value.
    public static final int SMALL = 1 << 20;

    /// The limit in bytes for settings, journals and other documents.
    public static final int DOCUMENT = 64 << 20;

    private final long limit;
    private long seen;

    public LimitedInput(InputStream source, long limit) {
        super(source);
        this.limit = limit;
    }

    /// Reads a file or a pipe. A file that is too large is refused without being read.
    ///
    /// @throws LimitException if it has more than `limit` bytes
    public static byte[] bytes(Path file, int limit) throws IOException {
        try (var input = Files.newInputStream(file)) {
            requireWithin(Files.size(file), limit);
            var content = input.readNBytes(limit + 1);
            requireWithin(content.length, limit);
            return content;
        }
    }

    /// Reads a file of at most [#DOCUMENT] bytes.
    public static byte[] document(Path file) throws IOException {
        return bytes(file, DOCUMENT);
    }

    /// Reads a UTF-8 file of at most [#SMALL] bytes; fails for any other encoding.
    public static String smallText(Path file) throws IOException {
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes(file, SMALL)))
                .toString();
    }

    @Override
    protected void afterRead(int bytes) throws LimitException {
        seen += Math.max(bytes, 0);
        requireWithin(seen, limit);
    }

    private static void requireWithin(long size, long limit) throws LimitException {
        if (size > limit) {
            throw new LimitException(limit);
        }
    }

    /// Thrown when input exceeds its limit.
    public static final class LimitException extends IOException {
        private static final long serialVersionUID = 1L;

        private final long limit;

        LimitException(long limit) {
            super("larger than " + (limit >> 20) + " MiB");
            this.limit = limit;
        }

        /// Returns the limit in bytes.
        public long limit() {
            return limit;
        }
    }
}
