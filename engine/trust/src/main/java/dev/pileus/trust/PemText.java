package dev.pileus.trust;

import dev.pileus.api.yaml.TextEncoding;
import java.util.stream.Collectors;

/// Normalizes PEM text that an editor, a shell or a YAML file has re-encoded or indented.
final class PemText {
    private static final byte DER_SEQUENCE = 0x30;

    private PemText() {}

    /// Decodes and normalizes the content of a file.
    static String of(byte[] content) {
        return normalize(TextEncoding.decode(content));
    }

    /// Removes the white space around each line, and the byte order marks of concatenated files.
    static String normalize(String text) {
        return text.replace("\ufeff", "")
                .lines()
                .map(String::strip)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Returns whether a file holds binary DER instead of PEM.
    static boolean isDer(byte[] content) {
        return content.length > 0
                && content[0] == DER_SEQUENCE
                && !TextEncoding.decode(content).contains("-----BEGIN");
    }
}
