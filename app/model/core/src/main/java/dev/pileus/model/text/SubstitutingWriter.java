package dev.pileus.model.text;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.IntFunction;

/// Replaces the characters that an encoding lacks, which would otherwise be printed as `?`.
public final class SubstitutingWriter extends Writer {
    private final Writer out;
    private final CharsetEncoder encoder;
    private final IntFunction<String> substitute;

    private SubstitutingWriter(Writer out, Charset charset, IntFunction<String> substitute) {
        this.out = out;
        this.encoder = charset.newEncoder();
        this.substitute = substitute;
    }

    /// Returns a writer of text in a terminal's code page, with similar ASCII for missing symbols.
    public static PrintWriter text(OutputStream stream, Charset charset) {
        var out = new OutputStreamWriter(stream, charset);
        return new PrintWriter(
                charset.contains(StandardCharsets.UTF_8)
                        ? out
                        : new SubstitutingWriter(out, charset, SubstitutingWriter::similar),
                true);
    }

    /// Returns an unbuffered writer that escapes JSON to ASCII, since Windows PowerShell decodes
    /// redirected output by the code page.
    public static PrintWriter json(Writer out) {
        return new PrintWriter(
                new SubstitutingWriter(out, StandardCharsets.US_ASCII, SubstitutingWriter::escape));
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        var written = new StringBuilder(length);
        for (int i = offset; i < offset + length; i++) {
            if (encoder.canEncode(text[i])) {
                written.append(text[i]);
            } else {
                written.append(substitute.apply(text[i]));
            }
        }
        out.write(written.toString());
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    private static String similar(int character) {
        return switch (character) {
            case '“', '”' -> "\"";
            case '‘', '’' -> "'";
            case '–', '—', '−', '·', '•' -> "-";
            case '…' -> "...";
            case '→' -> "->";
            case '▸' -> ">";
            case '×' -> "x";
            case '◆' -> "*";
            case '◇' -> "o";
            case '▲' -> "!";
            case '✓' -> "ok";
            case '〜' -> "~";
            case '\u00a0', '\u202f' -> " ";
            case '\ufeff' -> "";
            default -> escape(character);
        };
    }

    private static String escape(int character) {
        return "\\u" + HexFormat.of().toHexDigits((char) character);
    }
}
