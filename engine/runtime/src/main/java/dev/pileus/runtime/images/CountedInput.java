package dev.pileus.runtime.images;

import java.io.IOException;
import java.io.InputStream;

/// Counts the bytes that are read or skipped. Supports no marks, and skips by reading, so that it
/// notices the end of the stream.
final class CountedInput extends InputStream {
    private final InputStream source;
    private long count;

    CountedInput(InputStream source) {
        this.source = source;
    }

    long count() {
        return count;
    }

    @Override
    public int read() throws IOException {
        var next = source.read();
        count += next < 0 ? 0 : 1;
        return next;
    }

    /// Fills the buffer unless the stream ends: Commons Compress takes a short read for the end of
    /// a sparse file's block of data.
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        var read = source.readNBytes(buffer, offset, length);
        count += read;
        return read == 0 && length > 0 ? -1 : read;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
