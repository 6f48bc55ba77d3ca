package dev.pileus.model.archives;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/// Unpacks an archive to a plain tarball: gzip itself, other compressions with this computer's
/// programs.
public final class Decompression {
    static final int BUFFER = 1 << 16;
    private static final int SIGNATURE = 3;

    /// The programs by the first bytes of their files.
    private static final Map<String, String> PROGRAMS =
            Map.of(
                    "28b52f", "zstd", "fd377a", "xz", "5d0000", "xz", "425a68", "bzip2", "04224d",
                    "lz4");

    private Decompression() {}

    /// Returns the tarball, which ends early if a program fails. The caller closes both streams.
    ///
    /// @throws FailedException if the program is not installed
    public static InputStream of(InputStream archive) throws IOException {
        var bytes = new BufferedInputStream(archive, BUFFER);
        bytes.mark(SIGNATURE);
        var signature = HexFormat.of().formatHex(bytes.readNBytes(SIGNATURE));
        bytes.reset();
        if (signature.startsWith("1f8b")) {
            return new BufferedInputStream(new GZIPInputStream(bytes, BUFFER), BUFFER);
        }
        var program = PROGRAMS.get(signature);
        return program == null ? bytes : through(program, bytes);
    }

    private static InputStream through(String program, InputStream bytes) {
        Process process;
        try {
            process =
                    new ProcessBuilder(program, "-dc")
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
        } catch (IOException missing) {
            throw new FailedException(Phrase.of("restore.import.program", program));
        }
        Thread.ofPlatform()
                .daemon()
                .name(program)
                .start(() -> {
                    try (var input = process.getOutputStream()) {
                        bytes.transferTo(input);
                    } catch (IOException | FailedException ended) {
                        // The reader has closed the tarball, or will find it cut off.
                    }
                });
        return new FilterInputStream(process.getInputStream()) {
            @Override
            public void close() {
                process.destroyForcibly();
            }
        };
    }
}
