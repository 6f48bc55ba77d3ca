package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewBackup;
import dev.pileus.base.Sizes;
import dev.pileus.database.Database;
import dev.pileus.domain.caller.CompressionLimits;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.Projects;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Decides whether and how an instance or volume of this member is exported, and streams archives
/// to clients. Thread-safe.
public final class ExportService {
    private static final String COMPRESSION = "backups.compression_algorithm";

    private final Database database;
    private final ConfigValues settings;
    private final Archives archives;
    private final Exporter exporter;
    private final OperationsService operations;
    private final EventHub events;
    private final CompressionLimits compressors = new CompressionLimits();

    /// Creates the service.
    ///
    /// @param settings the cluster's configuration
    public ExportService(
            Database database,
            ConfigValues settings,
            Archives archives,
            Exporter exporter,
            OperationsService operations,
            EventHub events) {
        this.database = database;
        this.settings = settings;
        this.archives = archives;
        this.exporter = exporter;
        this.operations = operations;
        this.events = events;
    }

    /// An export of an instance or volume that has passed validation, and can be written to a
    /// stream.
    @FunctionalInterface
    interface Export {
        void writeTo(OutputStream output, Progress progress) throws InterruptedException;
    }

    /// Validates a backup request and chooses its compression, and returns the export that writes
    /// the archive.
    ///
    /// @throws ApiException 400 for a request that this server cannot fulfil, 403 if the project
    ///   forbids backups or the compression exceeds the [CompressionLimits]
    Export prepare(BackupOwner owner, NewBackup wanted) {
        var project = database.read(reader -> Projects.known(reader, owner.project()));
        Restrictions.of(project).checkBackups();
        if (wanted.target() != null) {
            throw new ApiException(400, "This server cannot upload backups to a target");
        }
        var algorithm =
                CompressionLimits.choose(
                        wanted.compressionAlgorithm(),
                        settings.value(project.config(), COMPRESSION));
        archives.checkCompression(algorithm);
        return (output, progress) -> {
            try (var _ = compressors.acquire();
                    var archive = archives.write(new CountedOutput(output, progress), algorithm)) {
                exporter.export(owner, wanted, archive);
                archive.finish();
            }
        };
    }

    /// Streams a backup archive to the client without storing it. An operation does the writing, so
    /// that other clients see the export and can cancel it.
    ///
    /// @throws ApiException as [#prepare], or with the reason why the archive is incomplete
    public void stream(BackupOwner owner, NewBackup wanted, OutputStream output) {
        if (!wanted.name().isEmpty()) {
            throw new ApiException(400, "A backup that is sent directly cannot have a name");
        }
        var export = prepare(owner, wanted);
        var outcome = new CompletableFuture<Optional<RuntimeException>>();
        operations.start(
                owner.task(
                                BackupOwner.Work.CREATE,
                                progress -> {
                                    try {
                                        export.writeTo(output, progress);
                                        events.publish(owner.event("created", ""));
                                        outcome.complete(Optional.empty());
                                    } catch (RuntimeException e) {
                                        outcome.complete(Optional.of(e));
                                        throw e;
                                    } finally {
                                        outcome.complete(
                                                Optional.of(
                                                        new ApiException(
                                                                500, "The export was cancelled")));
                                    }
                                })
                        .canBeCancelled());
        outcome.join()
                .ifPresent(failure -> {
                    throw failure;
                });
    }

    /// An output stream that reports the number of bytes written as the export's progress.
    private static final class CountedOutput extends FilterOutputStream {
        /// The number of bytes between two progress reports, each of which publishes an event.
        private static final long STEP = 16 << 20;

        private final Progress progress;
        private long count;

        CountedOutput(OutputStream output, Progress progress) {
            super(output);
            this.progress = progress;
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            count += length;
            if (count / STEP > (count - length) / STEP) {
                progress.put("create_backup_progress", Sizes.words(count));
            }
        }
    }
}
