package dev.pileus.model.backup.internal;

import dev.pileus.base.internal.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The `SHA256SUMS` of a backup, as `sha256sum -c` reads it. Its text follows from the other files,
/// so that a change to it is found too.
final class ChecksumFile {
    static final String NAME = "SHA256SUMS";

    private ChecksumFile() {}

    /// Returns the text for the manifest and definitions in a folder, and the given archives.
    static String text(Path directory, List<BackupItem> items) throws IOException {
        return line(directory, BackupManifest.FILE)
                + line(directory, BackupDefinitions.FILE)
                + items.stream()
                        .map(item -> line(item.sha256(), item.file()))
                        .collect(Collectors.joining());
    }

    /// Returns the name of a file that contradicts the stored checksums. Reads no archive.
    static Optional<String> mismatch(Path directory, List<BackupItem> items) throws IOException {
        var stored =
                new String(Files.readAllBytes(directory.resolve(NAME)), StandardCharsets.UTF_8);
        if (stored.equals(text(directory, items))) {
            return Optional.empty();
        }
        for (var name : List.of(BackupManifest.FILE, BackupDefinitions.FILE)) {
            if (!stored.contains(line(directory, name))) {
                return Optional.of(name);
            }
        }
        return Optional.of(NAME);
    }

    private static String line(Path directory, String name) throws IOException {
        return line(Sha256.hex(Files.readAllBytes(directory.resolve(name))), name);
    }

    private static String line(String sha256, String file) {
        return sha256 + "  " + file + "\n";
    }
}
