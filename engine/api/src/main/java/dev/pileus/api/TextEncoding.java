package dev.pileus.api;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/// Decodes text files that users bring: UTF-8, or UTF-16 with a byte order mark, which Windows
/// PowerShell writes.
public final class TextEncoding {
    private TextEncoding() {}

    /// Returns the encoding of a file that begins with these bytes.
    public static Charset of(byte[] start) {
        int mark = start.length < 2 ? 0 : ByteBuffer.wrap(start).getChar();
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    /// Reads the first line of a file or a pipe, without a byte order mark, and closes it.
    ///
    /// @throws IOException also for any other encoding
    public static String firstLine(InputStream file) throws IOException {
        try (var bytes = new PushbackInputStream(file, 2)) {
            var start = bytes.readNBytes(2);
            bytes.unread(start);
            var line =
                    new BufferedReader(new InputStreamReader(bytes, of(start).newDecoder()))
                            .readLine();
            return line == null ? "" : line.replaceFirst("^\ufeff", "");
        }
    }
}
