package dev.pileus.model.backup.run;

import dev.pileus.model.backup.store.ArchiveFormat;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Compresses a rewritten archive: with gzip itself, otherwise with this computer's programs.
final class LocalCompression {
    private static final int BUFFER = 1 << 16;

    private LocalCompression() {}

    /// Returns the wanted format if it can be written here, and otherwise gzip.
    static ArchiveFormat nearest(ArchiveFormat wanted) {
        return needsProgram(wanted) && !isInstalled(wanted.algorithm())
                ? ArchiveFormat.GZIP
                : wanted;
    }

    /// Returns whether an archive can be written here with a compression, named as servers do.
    static boolean offers(String algorithm) {
        return Stream.of(ArchiveFormat.values())
                .anyMatch(format -> nearest(format).algorithm().equals(algorithm));
    }

    private static boolean needsProgram(ArchiveFormat format) {
        return format.isCompressed() && format != ArchiveFormat.GZIP;
    }

    private static boolean isInstalled(String program) {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(Objects.requireNonNullElse(System.getenv("PATH"), ""))
                .flatMap(folder ->
                        Stream.of(new File(folder, program), new File(folder, program + ".exe")))
                .anyMatch(File::canExecute);
    }

    /// Returns a stream that compresses into a file, and has done so once it is closed.
    static OutputStream into(OutputStream file, ArchiveFormat format) throws IOException {
        var packing =
                needsProgram(format)
                        ? through(format.algorithm(), file)
                        : format.isCompressed() ? new GZIPOutputStream(file, BUFFER) : file;
        return new BufferedOutputStream(packing, BUFFER);
    }

    /// Starts a program that packs or unpacks its input. The caller ends it.
    static Process start(String program, String mode) throws IOException {
        return new ProcessBuilder(program, mode)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static OutputStream through(String program, OutputStream file) throws IOException {
        var process = start(program, "-c");
        var status =
                new FutureTask<>(() -> {
                    try (var packed = process.getInputStream()) {
                        packed.transferTo(file);
                        return process.waitFor();
                    } finally {
                        process.destroyForcibly();
                    }
                });
        Thread.ofPlatform().daemon().name(program).start(status);
        return new FilterOutputStream(process.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException ended) {
                    requireSuccess(program, status);
                    throw ended;
                }
            }

            @Override
            public void close() throws IOException {
                super.close();
                requireSuccess(program, status);
            }
        };
    }

    private static void requireSuccess(String program, FutureTask<Integer> status)
            throws IOException {
        try {
            if (status.get() != 0) {
                throw new IOException(program + " ended with status " + status.get());
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new IOException(cancelled);
        }
    }
}
