package dev.pileus.model.instances.mover;

import dev.pileus.base.tar.TarReader;
import dev.pileus.client.Accepted;
import dev.pileus.client.BackupCalls.ArchiveWriter;
import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.ClientException;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.Decompression;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.commons.io.input.TeeInputStream;

/// Reads the export of a disk that is being moved. The archive is never stored on this computer. A
/// server that stores it does so under a name of the move, by which any console can delete it.
record MoveExport(StepContext context, MoveMark mark, ExportSource source)
        implements ArchiveExport.Staging {
    /// Reads the export, in the cheapest compression that the server has.
    ///
    /// @param streams whether the server may send it without storing it first
    <T> T read(boolean streams, DownloadReader<T> reader) {
        var begun = new AtomicBoolean();
        DownloadReader<T> cancellable =
                (content, length) -> {
                    begun.set(true);
                    return reader.read(
                            ArchiveTransfer.reporting(content, _ -> requireWanted()), length);
                };
        for (var algorithms = ArchiveExport.FAST_ALGORITHMS.iterator(); ; ) {
            var export =
                    new ArchiveExport(
                            context.server(), source, new ExportOptions(true, algorithms.next()));
            try {
                return export.read(streams, this, cancellable);
            } catch (ClientException failure) {
                if (begun.get() || failure.isOutcomeUnknown() || !algorithms.hasNext()) {
                    throw failure;
                }
            } catch (IOException truncated) {
                if (!streams) {
                    throw new FailedException(Phrase.of("backup.truncated"));
                }
                // A stream just ends early, also for an unknown compression. A stored export fails
                // with the cause.
                return read(false, reader);
            }
        }
    }

    private void requireWanted() {
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    /// Passes the export on to an import, and aborts that unless the archive is whole.
    void send(Function<ArchiveWriter, Accepted> upload) {
        ArchiveTransfer.onServer(() -> {
            var accepted =
                    read(false, (content, _) -> upload.apply(output -> copy(content, output)));
            context.finishWithProgress(accepted, MoveMark.LIMIT);
        });
    }

    private static void copy(InputStream archive, OutputStream upload) throws IOException {
        var passing = new TeeInputStream(archive, upload);
        var plain = Decompression.of(passing);
        var tar = new TarReader(plain);
        while (tar.next().isPresent()) {
            tar.finishEntry();
        }
        // Reads to the end, where the checksum is.
        plain.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public String add(ExportSource exported) {
        return mark.prefix() + "export";
    }

    @Override
    public boolean clear(String name) {
        return Reads.attempt(() -> delete(name)).isPresent();
    }

    /// Deletes the export if the server still stores it.
    void discard() {
        delete(add(source));
    }

    private boolean delete(String name) {
        return Reads.ifFound(
                        () -> {
                            context.server().backups().delete(source, name);
                            return true;
                        })
                .isPresent();
    }
}
