package dev.pileus.api.yaml;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Objects;
import org.yaml.snakeyaml.reader.UnicodeReader;

/// Decodes text files that users bring: UTF-8, or UTF-16 with a byte order mark, which Windows
/// PowerShell writes.
public final class TextEncoding {
    private TextEncoding() {}

    /// Returns the encoding of a file that begins with these bytes.
    public static Charset of(byte[] start) {
        try (var reader = new UnicodeReader(new ByteArrayInputStream(start))) {
            // Reads nothing but the mark: the reader has no encoding before its first read.
            var _ = reader.read(new char[0]);
            return Charset.forName(reader.getEncoding());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// Returns the text of a file without a byte order mark. Malformed bytes become U+FFFD.
    public static String decode(byte[] content) {
        return withoutMark(new String(content, of(content)));
    }

    /// Removes the byte order mark that begins a decoded text.
    public static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    /// Reads the first line of a file or a pipe, without a byte order mark, and closes it.
    ///
    /// @throws IOException also for any other encoding
    public static String firstLine(InputStream file) throws IOException {
        try (file) {
            var line = new BufferedReader(new UnicodeReader(file)).readLine();
            return Objects.requireNonNullElse(line, "");
        }
    }
}
