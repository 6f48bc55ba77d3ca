package dev.pileus.model.backup.run;

import dev.pileus.client.ClientException;
import dev.pileus.model.backup.store.ArchiveFormat;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPInputStream;

/// Turns a download into a plain tarball while it arrives, in constant memory.
final class PlainDownload {
    private static final int BUFFER = 1 << 16;

    /// Reads a tarball, whose checksum is verified if it reads to the end.
    interface TarballReader {
        long read(InputStream tarball) throws IOException;
    }

    private PlainDownload() {}

    /// Returns the compressions to ask for if the archive is not kept in them, the cheapest first.
    /// `none` is not among them: Incus never ends such an export if its client has gone, nor one
    /// that has filled the server's disk.
    static List<String> fastAlgorithms() {
        return LocalCompression.nearest(ArchiveFormat.ZSTD) == ArchiveFormat.ZSTD
                ? List.of("zstd -1", "gzip -1", "gzip")
                : List.of("gzip -1", "gzip");
    }

    /// Returns the reader's result. The download is read only during the call, on this thread.
    ///
    /// @param algorithm gzip or zstd, as the server was asked
    static long read(InputStream download, String algorithm, TarballReader reader)
            throws IOException {
        if (algorithm.startsWith("zstd")) {
            return throughZstd(download, reader);
        }
        try (var plain = new BufferedInputStream(new GZIPInputStream(download, BUFFER), BUFFER)) {
            return reader.read(plain);
        }
    }

    private static long throughZstd(InputStream download, TarballReader reader) throws IOException {
        var process = LocalCompression.start("zstd", "-dc");
        var reading =
                new FutureTask<>(() -> {
                    try {
                        return reader.read(new BufferedInputStream(output(process), BUFFER));
                    } finally {
                        process.destroyForcibly();
                    }
                });
        Thread.ofPlatform().daemon().name("zstd").start(reading);
        ClientException lost = null;
        try (var input = process.getOutputStream()) {
            download.transferTo(input);
        } catch (IOException ended) {
            // The reader has ended, or will find the tarball cut off.
        } catch (ClientException failed) {
            lost = failed;
        }
        try {
            return reading.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException own) {
                throw own;
            }
            if (lost != null) {
                throw lost;
            }
            throw new IOException(failed);
        } catch (InterruptedException cancelled) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /// Returns the output of a process, which fails at its end if the process has.
    private static InputStream output(Process process) {
        return new FilterInputStream(process.getInputStream()) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                if (count < 0 && process.onExit().join().exitValue() != 0) {
                    throw new IOException("zstd ended with status " + process.exitValue());
                }
                return count;
            }

            // Skips nothing, since a pipe cannot seek.
            @Override
            public long skip(long wanted) {
                return 0;
            }
        };
    }
}
