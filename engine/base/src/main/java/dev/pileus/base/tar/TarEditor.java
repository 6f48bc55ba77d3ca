package dev.pileus.base.tar;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Reads the small text files that are edited in a tarball.
public final class TarEditor {
    private static final int LARGEST_TEXT = 8 << 20;

    private TarEditor() {}

    /// Reads the current entry as UTF-8.
    ///
    /// @throws IOException also if it exceeds 8 MiB
    public static String text(TarReader tar, TarEntry entry) throws IOException {
        if (entry.size() > LARGEST_TEXT) {
            throw new IOException(entry.name() + " is too large");
        }
        return new String(tar.readAllBytes(), StandardCharsets.UTF_8);
    }
}
