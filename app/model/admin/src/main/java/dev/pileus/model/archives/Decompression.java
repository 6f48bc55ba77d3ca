package dev.pileus.model.archives;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/// Unpacks an archive to a plain tarball while it is read.
public final class Decompression {
    static final int BUFFER = 1 << 16;

    /// Limits the dictionary that the header of an xz file may ask for; `xz -9` needs 65 MiB.
    private static final int MAX_MEMORY_KIB = 512 << 10;

    private static final CompressorStreamFactory STREAMS =
            new CompressorStreamFactory(true, MAX_MEMORY_KIB);

    private Decompression() {}

    /// Returns the tarball; closing it closes the archive. Reading fails if the archive is
    /// truncated or damaged, but a checksum is verified only at the end.
    public static InputStream of(InputStream archive) throws IOException {
        var bytes = new BufferedInputStream(archive, BUFFER);
        var format = format(bytes);
        var plain =
                switch (format) {
                    // Commons Compress rejects the padding after a gzip file, which tar accepts.
                    case CompressorStreamFactory.GZIP -> new GZIPInputStream(bytes, BUFFER);
                    case CompressorStreamFactory.ZSTANDARD -> {
                        ZstdLibrary.load();
                        yield STREAMS.createCompressorInputStream(format, bytes);
                    }
                    case CompressorStreamFactory.XZ,
                            CompressorStreamFactory.LZMA,
                            CompressorStreamFactory.BZIP2,
                            CompressorStreamFactory.LZ4_FRAMED ->
                            STREAMS.createCompressorInputStream(format, bytes);
                    default -> bytes;
                };
        return new BufferedInputStream(plain, BUFFER);
    }

    /// Returns the name of the compression; empty if there is none.
    private static String format(BufferedInputStream bytes) throws IOException {
        try {
            return CompressorStreamFactory.detect(bytes);
        } catch (CompressorException unknown) {
            if (unknown.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            return "";
        }
    }
}
