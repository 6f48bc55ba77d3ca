package dev.pileus.model.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.yaml.TextEncoding;
import dev.pileus.base.Sha256;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The `SHA256SUMS` of a backup, as `sha256sum -c` reads it. Its text follows from the other files,
/// so that a change to it is found too.
final class ChecksumFile {
    static final String NAME = "SHA256SUMS";

    private ChecksumFile() {}

    /// The result of comparing the text files of a backup with the stored checksums.
    ///
    /// @param changed a file whose content contradicts them
    /// @param resaved the files that match but for line ends or a byte order mark
    record Comparison(Optional<String> changed, List<String> resaved) {}

    /// Returns the checksums of a manifest's and the definitions' texts, and of the archives.
    static byte[] of(BackupManifest manifest, byte[] manifestText, byte[] definitionsText) {
        return (line(Sha256.hex(manifestText), BackupManifest.FILE)
                        + line(Sha256.hex(definitionsText), BackupDefinitions.FILE)
                        + listed(manifest))
                .getBytes(UTF_8);
    }

    /// Compares the manifest, the definitions and the checksum file itself. Reads no archive.
    static Comparison compare(BackupFiles files, BackupManifest manifest) throws IOException {
        var bytes = files.readAll(NAME);
        var stored = normalized(bytes);
        var expected = new StringBuilder();
        var resaved = new ArrayList<String>();
        for (var name : List.of(BackupManifest.FILE, BackupDefinitions.FILE)) {
            var content = files.readAll(name);
            var line = line(Sha256.hex(content), name);
            if (!stored.contains(line)) {
                var original =
                        originals(content)
                                .map(text -> line(Sha256.hex(text.getBytes(UTF_8)), name))
                                .filter(stored::contains)
                                .findFirst();
                if (original.isEmpty()) {
                    return new Comparison(Optional.of(name), List.of());
                }
                line = original.get();
                resaved.add(name);
            }
            expected.append(line);
        }
        if (!stored.equals(expected + listed(manifest))) {
            return new Comparison(Optional.of(NAME), List.of());
        }
        if (!Arrays.equals(bytes, stored.getBytes(UTF_8))) {
            resaved.add(NAME);
        }
        return new Comparison(Optional.empty(), resaved);
    }

    /// Decodes a text file as an editor or a transfer in text mode may have left it. The result has
    /// no byte order mark, and each line ends with LF.
    private static String normalized(byte[] bytes) {
        return TextEncoding.decode(bytes)
                .replaceAll("\\r+\\n?", "\n")
                .replaceFirst("\\n*\\z", "\n");
    }

    /// Returns a JSON file as Pileus writes it on Unix, and on Windows.
    private static Stream<String> originals(byte[] content) {
        var text = normalized(content);
        return Stream.of(text, text.stripTrailing().replace("\n", "\r\n") + "\n");
    }

    private static String listed(BackupManifest manifest) {
        return manifest.items().stream()
                .map(item -> line(item.sha256(), item.file()))
                .collect(Collectors.joining());
    }

    private static String line(String sha256, String file) {
        return sha256 + "  " + file + "\n";
    }
}
