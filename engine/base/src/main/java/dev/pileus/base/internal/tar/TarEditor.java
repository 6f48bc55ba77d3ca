package dev.pileus.base.internal.tar;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Copies a tarball and replaces the text of some small files in it. All other entries keep their
/// bytes.
public final class TarEditor {
    private static final int LARGEST_TEXT = 8 << 20;

    private TarEditor() {}

    /// Copies all entries and the end-of-archive marker, and leaves both streams open.
    ///
    /// @param names of the files to edit, each shorter than 100 bytes
    /// @throws IOException also if the tarball is cut off or malformed
    public static void copy(
            InputStream input, OutputStream output, Set<String> names, UnaryOperator<String> edit)
            throws IOException {
        var tar = new TarRewriter(input, output);
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            if (entry.get().type() == TarEntry.Type.FILE && names.contains(entry.get().name())) {
                tar.add(entry.get().name(), edit.apply(tar.text(entry.get())));
            } else {
                tar.copy();
            }
        }
        tar.finish();
    }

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
