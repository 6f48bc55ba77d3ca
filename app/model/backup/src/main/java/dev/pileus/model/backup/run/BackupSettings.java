package dev.pileus.model.backup.run;

import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// What to back up, and where to.
///
/// @param folder the location of the store
/// @param compression one of [#COMPRESSIONS]; empty for gzip
public record BackupSettings(
        String folder, BackupScope scope, String compression, Consistency consistency) {
    /// The compressions in which a truncated archive is recognized; the first is the default.
    public static final List<String> COMPRESSIONS = List.of("gzip", "zstd", "xz", "none");

    public BackupSettings {

        compression = compression.isEmpty() ? COMPRESSIONS.getFirst() : compression;
        if (!COMPRESSIONS.contains(compression)) {
            throw new FailedException(
                    Phrase.of(
                            "backup.compression.unknown",
                            compression,
                            String.join(", ", COMPRESSIONS)));
        }
    }

    public BackupSettings(
            Path folder, BackupScope scope, String compression, Consistency consistency) {
        this(folder.toAbsolutePath().toString(), scope, compression, consistency);
    }

    public BackupSettings(Path folder, BackupScope scope, String compression) {
        this(folder, scope, compression, Consistency.DEFAULT);
    }

    /// Returns these settings as they apply to a store. One that deduplicates gets plain archives.
    ///
    /// @throws FailedException if that contradicts a chosen compression
    BackupSettings in(BackupStore store) {
        if (!store.deduplicates()) {
            return this;
        }
        if (format().isCompressed() && !compression.equals(COMPRESSIONS.getFirst())) {
            throw new FailedException(Phrase.of("backup.compression.deduplicated", compression));
        }
        return new BackupSettings(folder, scope, "none", consistency);
    }

    ArchiveFormat format() {
        return ArchiveFormat.valueOf(compression.toUpperCase(Locale.ROOT));
    }
}
