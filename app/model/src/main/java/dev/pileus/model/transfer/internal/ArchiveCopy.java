package dev.pileus.model.transfer.internal;

import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.internal.ArchiveFormat;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.exports.ExportPlan;
import dev.pileus.model.exports.internal.ArchiveTransfer;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.restore.internal.ArchiveImport;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.DoubleConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports an instance to a temporary file that only its owner can read, and imports that.
final class ArchiveCopy {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveCopy.class);

    /// The progress (0 to 1) after the export, and after the check of its file.
    private static final double EXPORTED = 0.5;

    private static final double CHECKED = 0.6;

    private ArchiveCopy() {}

    static void run(
            TransferSurvey survey, ServerApi source, ServerApi target, DoubleConsumer share) {
        var file =
                survey.options().folder().resolve("pileus-copy-" + UUID.randomUUID() + ".tar.gz");
        var original = new Entity.Instance(survey.key().project(), survey.key().name());
        try {
            new ExportPlan(original, file, true, false, new StockCommands(survey.product(), ""))
                    .steps()
                    .getFirst()
                    .task()
                    .run(source, part -> share.accept(EXPORTED * part));
            requireComplete(file, share);
            ArchiveImport.ofInstance(file, survey.place(), survey.rewrite(), survey.instance())
                    .run(target, part -> share.accept(CHECKED + (1 - CHECKED) * part));
        } finally {
            try {
                Files.deleteIfExists(file);
            } catch (IOException failure) {
                LOG.warn("Cannot delete {}", file, failure);
            }
        }
    }

    /// Reads the whole archive: a server with a full disk may report success for a truncated one.
    private static void requireComplete(Path file, DoubleConsumer share) {
        try (var channel = Files.newByteChannel(file)) {
            ArchiveFormat.GZIP.readToEnd(
                    ArchiveTransfer.reporting(
                            channel,
                            ArchiveTransfer.progress(channel.size(), EXPORTED, CHECKED, share)));
        } catch (IOException truncated) {
            throw new FailedException(Phrase.of("backup.truncated"));
        }
    }
}
