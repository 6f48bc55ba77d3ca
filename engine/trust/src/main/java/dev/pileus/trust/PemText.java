package dev.pileus.trust;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/// Normalizes PEM text that an editor, a shell or a YAML file has re-encoded or indented. File
/// content is passed as Latin-1, so that each character is one byte.
final class PemText {
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final char DER_SEQUENCE = 0x30;

    private PemText() {}

    /// Decodes UTF-16, and removes byte order marks and the white space around each line.
    static String normalize(String text) {
        boolean isUtf16 = text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff");
        var decoded = isUtf16 ? new String(bytes(text), StandardCharsets.UTF_16) : text;
        return decoded.replace(UTF_8_MARK, "")
                .replace(BYTE_ORDER_MARK, "")
                .lines()
                .map(String::strip)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Returns the bytes of a file that holds binary DER instead of PEM.
    static Optional<byte[]> der(String content) {
        return !content.isEmpty()
                        && content.charAt(0) == DER_SEQUENCE
                        && !content.contains("-----BEGIN")
                ? Optional.of(bytes(content))
                : Optional.empty();
    }

    private static byte[] bytes(String content) {
        return content.getBytes(StandardCharsets.ISO_8859_1);
    }
}
