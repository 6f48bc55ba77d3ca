package dev.pileus.base.internal.tar;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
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
        var headers = new ByteArrayOutputStream();
        var tee = new Tee(input, headers);
        var tar = new TarReader(tee);
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            if (entry.get().type() == TarEntry.Type.FILE && names.contains(entry.get().name())) {
                tee.copy = OutputStream.nullOutputStream();
                var edited = edit.apply(text(tar, entry.get())).getBytes(StandardCharsets.UTF_8);
                var header = tar.header().derive(entry.get().name(), '0', edited.length);
                output.write(header.getBytes(StandardCharsets.ISO_8859_1));
                output.write(edited);
                output.write(new byte[TarHeader.padding(edited.length)]);
            } else {
                headers.writeTo(output);
                tee.copy = output;
            }
            tar.finishEntry();
            headers.reset();
            tee.copy = headers;
        }
        output.write(new byte[2 * TarHeader.BLOCK]);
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

    /// Copies the blocks that a [TarReader] reads.
    private static final class Tee extends FilterInputStream {
        private OutputStream copy;

        Tee(InputStream input, OutputStream copy) {
            super(input);
            this.copy = copy;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            copy.write(buffer, offset, Math.max(0, count));
            return count;
        }
    }
}
