package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.domain.backups.Archives.UploadedArchive;
import dev.pileus.domain.instances.creation.InstanceImport;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.volumes.VolumeCreation;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;

/// Creates instances and custom volumes from uploaded archives. The whole archive is checked before
/// anything is created. Thread-safe.
public final class ImportService {
    private static final String PROGRESS = "import_progress";

    private final Archives archives;
    private final InstanceImport instances;
    private final VolumeCreation volumes;
    private final OperationsService operations;
    private final InstantSource time;

    public ImportService(
            Archives archives,
            InstanceImport instances,
            VolumeCreation volumes,
            OperationsService operations,
            InstantSource time) {
        this.archives = archives;
        this.instances = instances;
        this.volumes = volumes;
        this.operations = operations;
        this.time = time;
    }

    /// Receives an archive, and starts an operation that creates its instance.
    public Operation importInstance(String project, ImportOptions options, InputStream body) {
        return start(
                "Restoring backup",
                project,
                body,
                (archive, progress) -> {
                    var found =
                            read(
                                    archive,
                                    ArchiveKind.INSTANCE,
                                    index -> ArchivedInstance.read(index, options, time.instant()));
                    instances.create(
                            project,
                            found.instance(),
                            options.target(),
                            staged -> extract(archive, found.directories(), staged, progress),
                            progress);
                });
    }

    /// Receives an archive, and starts an operation that creates its volume on this member.
    ///
    /// @param name empty for the archived name
    public Operation importVolume(String project, String pool, String name, InputStream body) {
        return start(
                "Restoring custom volume backup",
                project,
                body,
                (archive, progress) -> {
                    var found =
                            read(
                                    archive,
                                    ArchiveKind.VOLUME,
                                    index -> ArchivedVolume.read(index, name, time.instant()));
                    volumes.create(
                            pool,
                            project,
                            found.volume(),
                            found.snapshots(),
                            staged -> extract(archive, found.directories(), staged, progress));
                });
    }

    private Operation start(String description, String project, InputStream body, Job job) {
        var archive = archives.receive(body);
        try {
            return operations.start(
                    BackgroundTask.of(
                                    description,
                                    progress -> {
                                        try (archive) {
                                            progress.put(PROGRESS, "Checking the backup");
                                            job.run(archive, progress);
                                        }
                                    })
                            .in(project));
        } catch (RuntimeException e) {
            archive.close();
            throw e;
        }
    }

    private static <T> T read(
            UploadedArchive archive, ArchiveKind kind, Function<ArchiveIndex, T> reading) {
        try {
            return reading.apply(ArchiveIndex.of(archive.inspect(), kind));
        } catch (YamlException e) {
            throw new ApiException(
                    400, "The configuration in the backup is invalid: " + e.getMessage());
        }
    }

    private static void extract(
            UploadedArchive archive,
            List<ArchivedFiles> directories,
            PoolVolume staged,
            Progress progress)
            throws InterruptedException {
        var done = 0;
        for (var files : directories) {
            progress.put(PROGRESS, "Unpacking (%d of %d)".formatted(++done, directories.size()));
            archive.extract(files.directory(), staged.mount(), files.ids());
            if (!files.snapshot().equals(VolumeDriver.CURRENT)) {
                staged.snapshot(files.snapshot());
            }
        }
    }

    @FunctionalInterface
    private interface Job {
        void run(UploadedArchive archive, Progress progress) throws InterruptedException;
    }
}
