package dev.pileus.model.internal.transfer;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.exports.ExportPlan;
import dev.pileus.model.internal.backup.restore.ArchiveImport;
import dev.pileus.model.internal.exports.ArchiveTransfer;
import dev.pileus.model.internal.steps.StepContext;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.channels.Channels;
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

    /// The progress (0 to 1) after the export, and after the check of its file.
    private static final double EXPORTED = 0.5;

    private static final double CHECKED = 0.6;

    /// Returns the files that were sent; blocks.
    ExportTree run(
            Exportable original, Function<Path, ArchiveImport> importer, StepContext source) {
        var file =
                folder.resolve(
                        "pileus-copy-"
                                + UUID.randomUUID()
                                + (original.isIso() ? ".iso" : ".tar.gz"));
        try {
            var export =
                    new ExportPlan(
                            original.entity(),
                            file,
                            true,
                            false,
                            new StockCommands(source.server().server().get().product(), ""));
            source.part(0, EXPORTED).run(export.steps().getFirst().task());
            var sent = read(original, file, source);
            importer.apply(file).run(source.withServer(target).part(CHECKED, 1));
            return sent;
        } finally {
            try {
                Files.deleteIfExists(file);
            } catch (IOException failure) {
                LOG.warn("Cannot delete {}", file, failure);
            }
        }
    }

    /// Reads the whole archive: a server with a full disk may report success for a truncated one.
    private static ExportTree read(Exportable original, Path file, StepContext source) {
        try (var channel = Files.newByteChannel(file)) {
            return original.read(
                    ArchiveTransfer.reporting(
                            Channels.newInputStream(channel),
                            ArchiveTransfer.progress(channel.size(), EXPORTED, CHECKED, source)),
                    source.stopped());
        } catch (IOException truncated) {
            throw new FailedException(Phrase.of("backup.truncated"));
        }
    }
}
