package dev.pileus.model.transfer;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.ExportFile;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports an instance or volume to a temporary file that only its owner can read, and imports
/// that.
///
/// @param folder holds the file
record ArchiveCopy(ServerApi target, Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveCopy.class);

    /// The progress (0 to 1) after the export.
    private static final double EXPORTED = 0.5;

    /// The share of sending an archive that its check takes.
    private static final double CHECKED = 0.2;

    /// Returns the files that were sent; blocks.
    ExportTree run(
            Exportable original, Function<Path, ArchiveImport> importer, StepContext source) {
        var file =
                folder.resolve(
                        "pileus-copy-"
                                + UUID.randomUUID()
                                + (original.isIso() ? ".iso" : ".tar.gz"));
        try {
            var options = new ExportOptions(true, original.isIso() ? "" : "gzip");
            new ArchiveExport(source.server(), original.source(), options)
                    .save(new ExportFile(file, false), source.part(0, EXPORTED));
            return send(original, importer.apply(file), source.part(EXPORTED, 1), target);
        } finally {
            try {
                Files.deleteIfExists(file);
            } catch (IOException failure) {
                LOG.warn("Cannot delete {}", file, failure);
            }
        }
    }

    /// Checks an archive and imports it; returns the files that were sent.
    static ExportTree send(
            Exportable original, ArchiveImport upload, StepContext source, ServerApi target) {
        var sent = read(original, upload.file(), source);
        upload.run(source.withServer(target).part(CHECKED, 1));
        return sent;
    }

    /// Reads the whole archive: a server with a full disk may report success for a truncated one.
    private static ExportTree read(Exportable original, ArchiveSource file, StepContext source) {
        try (var content = file.open()) {
            return original.read(
                    ArchiveTransfer.reporting(
                            content, ArchiveTransfer.progress(file.size(), 0, CHECKED, source)),
                    source.stopped());
        } catch (IOException truncated) {
            throw new FailedException(Phrase.of("backup.truncated"));
        }
    }
}
