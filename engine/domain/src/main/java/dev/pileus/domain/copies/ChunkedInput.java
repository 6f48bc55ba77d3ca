package dev.pileus.domain.copies;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Reads a sequence of buffers as one stream. Not thread-safe.
abstract class ChunkedInput extends InputStream {
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private boolean ended;

    /// Waits for the next buffer; empty at the end of the stream.
    abstract Optional<ByteBuffer> next() throws IOException, InterruptedException;

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        var count = Math.min(length, chunk.remaining());
        chunk.get(bytes, from, count);
        return count;
    }

    private boolean fill() throws IOException {
        try {
            while (!ended && !chunk.hasRemaining()) {
                var next = next();
                ended = next.isEmpty();
                chunk = next.orElse(chunk);
            }
            return !ended;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the copy was cancelled");
        }
    }
}
