package dev.pileus.model.backup.run;

import dev.pileus.model.archives.ZstdLibrary;
import dev.pileus.model.backup.store.ArchiveFormat;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorOutputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdCompressorOutputStream;

/// Compresses a rewritten archive, at the default level of each format's program.
final class LocalCompression {
    private static final int BUFFER = 1 << 16;
    private static final int ZSTD_LEVEL = 3;

    /// The threads that compress while the caller downloads and rewrites.
    private static final int ZSTD_WORKERS =
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    private LocalCompression() {}

    /// Returns a stream that compresses into a file, and has done so once it is closed.
    static OutputStream into(OutputStream file, ArchiveFormat format) throws IOException {
        var packing =
                switch (format) {
                    case GZIP -> new GZIPOutputStream(file, BUFFER);
                    case ZSTD -> zstd(file);
                    case XZ -> new XZCompressorOutputStream(new BufferedOutputStream(file, BUFFER));
                    case NONE, ISO -> file;
                };
        return new BufferedOutputStream(packing, BUFFER);
    }

    private static OutputStream zstd(OutputStream file) throws IOException {
        ZstdLibrary.load();
        return ZstdCompressorOutputStream.builder()
                .setOutputStream(file)
                .setLevel(ZSTD_LEVEL)
                .setChecksum(true)
                .setWorkers(ZSTD_WORKERS)
                .get();
    }
}
