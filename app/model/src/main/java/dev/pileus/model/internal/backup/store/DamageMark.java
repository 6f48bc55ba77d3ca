package dev.pileus.model.internal.backup.store;

import dev.pileus.model.internal.exports.ArchiveTransfer;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The file `DAMAGED` in a backup, by which lists, retention and Health know of a failed
/// verification without reading the archives.
public final class DamageMark {
    private static final String FILE = "DAMAGED";

    private DamageMark() {}

    public static boolean isSet(Path backup) {
        return Files.exists(backup.resolve(FILE));
    }

    /// Sets or clears the mark, and returns the problem if that fails.
    public static Optional<Phrase> update(Path backup, boolean damaged) {
        try {
            if (damaged) {
                OwnerFiles.touch(backup.resolve(FILE));
            } else if (isSet(backup)) {
                Files.deleteIfExists(backup.resolve(FILE));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    Phrase.of("retention.unmarked", backup.toString(), ArchiveTransfer.reason(e)));
        }
    }
}
