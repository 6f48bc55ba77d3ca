package dev.pileus.model.archives;

import dev.pileus.api.Operation;
import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.BackupCalls.ExportProgress;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the archive of an instance, a custom volume or a bucket, and leaves no backup on the
/// server. Methods block.
public record ArchiveExport(ServerApi server, ExportSource source, ExportOptions options) {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveExport.class);

    /// The compressions to ask for if the archive is not kept in them, the cheapest first. `none`
    /// is not among them: Incus never ends such an export if its client has gone, nor one that has
    /// filled the server's disk.
    public static final List<String> FAST_ALGORITHMS = List.of("zstd -1", "gzip -1", "gzip");

    /// The overall progress (0 to 1) once the server has written the archive and the download
    /// begins.
    private static final double PACKED = 0.5;

    /// Names and deletes the backups that a server stores while they are downloaded.
    public interface Staging {
        /// Returns a new name for a backup that is about to be requested.
        String add(ExportSource source) throws IOException;

        /// Deletes the backup; returns false if it may remain.
        boolean clear(String name);
    }

    /// Returns the source of an instance or a custom volume.
    public static ExportSource sourceOf(Entity subject) {
        return subject instanceof Entity.Volume(var pool, var project, var name, var member)
                ? ExportSource.volume(project, pool, member, name)
                : ExportSource.instance(subject.project(), subject.name());
    }

    /// Downloads the archive into a file. The server stores it first, since only then does it tell
    /// a complete archive from one that broke off.
    ///
    /// @throws FailedException if either disk is full, or the user cancels
    public void save(ExportFile file, StepContext context) {
        var progress = new Reporter(file.path(), context);
        file.write(draft ->
                ArchiveTransfer.onServer(
                        () -> server.backups().export(source, options, draft, progress)));
    }

    /// Reads the archive while it arrives. The reader must detect an early end.
    ///
    /// @param streams whether the server can send it without storing it
    public <T> T read(boolean streams, Staging staging, DownloadReader<T> reader)
            throws IOException {
        if (streams) {
            return server.backups().stream(source, options, reader);
        }
        var name = staging.add(source);
        try {
            return server.backups().storeAndRead(source, name, options, reader);
        } finally {
            staging.clear(name);
        }
    }

    /// Works likewise, and keeps no record of a stored backup: one that remains expires.
    public <T> T read(boolean streams, DownloadReader<T> reader) throws IOException {
        return read(streams, new Unrecorded(server, source), reader);
    }

    private record Unrecorded(ServerApi server, ExportSource source) implements Staging {
        @Override
        public String add(ExportSource exported) {
            return "export-" + UUID.randomUUID();
        }

        @Override
        public boolean clear(String name) {
            try {
                server.backups().delete(source, name);
                return true;
            } catch (ClientException failure) {
                LOG.warn(
                        "Cannot delete the backup {} of {}, which will expire",
                        name,
                        source,
                        failure);
                return false;
            }
        }
    }

    /// Reports the progress, and ends the export if it is cancelled or does not fit on the disk.
    private static final class Reporter implements ExportProgress {
        private final Path file;
        private final StepContext context;
        private @Nullable LongConsumer downloaded;

        Reporter(Path file, StepContext context) {
            this.file = file;
            this.context = context;
        }

        /// Reports the progress of the server's backup operation. If the user cancels but the
        /// operation cannot be cancelled, keeps waiting, since the backup can be deleted only after
        /// it ends.
        @Override
        public void packing(Operation operation) {
            try {
                context.share().accept(PACKED * operation.share().orElse(0));
            } catch (FailedException stopped) {
                if (operation.mayCancel()) {
                    throw stopped;
                }
            }
        }

        @Override
        public void downloading(long done, long total) {
            if (downloaded == null) {
                requireSpace(total, done);
                downloaded = ArchiveTransfer.progress(total, PACKED, 1, context);
            }
            downloaded.accept(done);
        }

        private void requireSpace(long total, long done) {
            var folder = file.toAbsolutePath().resolveSibling("").toFile();
            long free = folder.getUsableSpace() + done;
            // Skips the free-space check if the file system reports a capacity of 0, as some
            // network file systems do.
            if (folder.getTotalSpace() > 0 && total > free) {
                throw new FailedException(
                        Phrase.of(
                                "exports.disk.full",
                                folder.toString(),
                                new Phrase.Bytes(total),
                                new Phrase.Bytes(free)));
            }
        }
    }
}
