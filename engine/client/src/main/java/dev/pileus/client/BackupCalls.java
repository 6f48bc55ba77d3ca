package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.NewBackup;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Deadline;
import dev.pileus.base.DurableFiles;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.exports.ExportSource;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import okhttp3.RequestBody;
import tools.jackson.databind.node.ObjectNode;

/// Exports instances and custom volumes to local files, and imports such files. Archives are
/// streamed, and may have any size.
///
/// An export lets the server store a backup, downloads it and deletes it. All servers can do that,
/// and unlike a direct download it always tells a complete archive from one that broke off.
public final class BackupCalls {
    /// How long a server may take to store an upload, or to begin a download.
    private static final Duration TRANSFER = Duration.ofHours(6);

    /// The expiry of an export's temporary backup, after which the server deletes it if the client
    /// could not.
    private static final Duration EXPIRY = Duration.ofDays(1);

    /// How long an unattended download may be silent before its connection counts as lost.
    private static final Duration SILENCE = Duration.ofMinutes(30);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLEAN_UP = Duration.ofSeconds(10);

    private final Calls calls;
    private final InstantSource time;

    BackupCalls(Calls calls, InstantSource time) {
        this.time = time;
        this.calls = calls;
    }

    /// The options of an export: whether the archive includes snapshots, and its compression.
    ///
    /// @param compression such as `zstd` or `none`; empty for the server's default
    public record ExportOptions(boolean withSnapshots, String compression) {
        public static final ExportOptions DEFAULT = new ExportOptions(true, "");
    }

    /// Receives the progress of an export, on the calling thread.
    public interface ExportProgress {
        /// A listener that ignores the progress of an export.
        ExportProgress NONE = new ExportProgress() {};

        /// Reports that the server is writing the archive; see [Operation#progress].
        default void packing(Operation operation) {}

        /// Reports the bytes that have been downloaded.
        ///
        /// @param total -1 if the server does not tell it
        default void downloading(long done, long total) {}
    }

    /// Exports to a local file, and returns when the file is complete. The file is replaced only
    /// then, and only its owner may read it.
    ///
    /// @throws java.io.UncheckedIOException if the file cannot be written
    public void export(
            ExportSource source, ExportOptions options, Path file, ExportProgress progress) {
        try {
            // Creates the temporary file before the backup, so that an unwritable folder costs the
            // server no work.
            var partial =
                    Files.createTempFile(
                            file.toAbsolutePath().resolveSibling(""), ".export-", ".part");
            try {
                fetch(source, options, partial, progress);
                DurableFiles.publish(partial, file);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (UncheckedIOException full) {
            throw Transfer.disk(file, Objects.requireNonNull(full.getCause()));
        } catch (IOException e) {
            throw Transfer.disk(file, e);
        }
    }

    /// Reads an export while the server packs it; needs `direct_backup`. A failed export just ends
    /// early, which the reader must detect.
    public <T> T stream(ExportSource source, ExportOptions options, DownloadReader<T> reader)
            throws IOException {
        var wanted = newBackup("", options, true);
        return new Transfer(calls.withMinimumTimeout(SILENCE), request(source, "POST").body(wanted))
                .read(reader);
    }

    /// Lets the server store a backup, and reads it. The caller must [#delete] it, also after a
    /// failure.
    public <T> T storeAndRead(
            ExportSource source, String name, ExportOptions options, DownloadReader<T> reader)
            throws IOException {
        var answer = calls.send(request(source, "POST").body(newBackup(name, options, true)));
        var operation = answer.as(Operation.class);
        try {
            awaitPacked(answer, operation, ExportProgress.NONE);
        } catch (ClientException failed) {
            discard(source, name, Optional.of(operation));
            throw failed;
        }
        return new Transfer(
                        calls.withMinimumTimeout(SILENCE), request(source, "GET", name, "export"))
                .read(reader);
    }

    /// Lists the names in a folder of an instance with one request, to learn what an export would
    /// leave out.
    public List<String> fileNames(String project, String instance, String folder) {
        var request = ApiRequest.of("GET", "instances", instance, "files");
        return calls.send(request.query("project", project).query("path", folder))
                .listOf(String.class);
    }

    /// Deletes a backup that the server stores.
    public void delete(ExportSource source, String name) {
        new OperationCalls(calls).finish(calls.send(request(source, "DELETE", name)), CLEAN_UP);
    }

    /// Uploads the archive of an instance. The stock servers create the instance on the member that
    /// receives it, and our engine prefers that member; [ServerApi#only] chooses one.
    ///
    /// @param name empty for the name in the archive
    /// @param pool empty for the pool in the archive, or for that of the default profile
    /// @param progress receives the number of bytes sent so far
    /// @throws java.io.UncheckedIOException if the file cannot be read
    public Accepted importInstance(
            String project, Path file, String name, String pool, LongConsumer progress) {
        return upload(
                ApiRequest.of("POST", "instances").query("project", project),
                file,
                Map.of("name", name, "pool", pool),
                progress);
    }

    /// Writes an archive while it is uploaded.
    @FunctionalInterface
    public interface ArchiveWriter {
        /// Writes the whole archive. Closing the stream has no effect, and an exception aborts the
        /// upload.
        void writeTo(OutputStream upload) throws IOException;
    }

    /// Uploads the archive of an instance while it is written.
    ///
    /// @param member where our engine creates the instance; may be empty. The stock servers ignore
    ///   it
    public Accepted importInstance(
            String project, String name, String pool, String member, ArchiveWriter archive) {
        return upload(
                ApiRequest.of("POST", "instances")
                        .query("project", project)
                        .query("target", member),
                Transfer.written(archive),
                Map.of("name", name, "pool", pool));
    }

    /// Uploads the backup archive of a custom volume from a local file, and reports the bytes sent
    /// to `progress`.
    ///
    /// @param member the member to create the volume on; empty for the member that receives the
    ///   upload
    /// @param name empty for the name in the archive
    /// @throws java.io.UncheckedIOException if the file cannot be read
    public Accepted importVolume(
            String project,
            String pool,
            String member,
            Path file,
            String name,
            LongConsumer progress) {
        return upload(newVolume(project, pool, member), file, Map.of("name", name), progress);
    }

    /// Uploads the archive of a custom volume while it is written.
    public Accepted importVolume(
            String project, String pool, String member, String name, ArchiveWriter archive) {
        return upload(
                newVolume(project, pool, member), Transfer.written(archive), Map.of("name", name));
    }

    /// Uploads an ISO file as a custom volume; needs `custom_volume_iso`.
    ///
    /// @param member empty on a shared pool or a standalone server
    /// @param progress receives the number of bytes sent so far
    /// @throws java.io.UncheckedIOException if the file cannot be read
    public Accepted importIso(
            String project,
            String pool,
            String member,
            Path file,
            String name,
            LongConsumer progress) {
        var options = Map.of("name", name, "type", StorageVolume.ISO);
        return upload(newVolume(project, pool, member), file, options, progress);
    }

    /// Uploads an ISO file that need not be local.
    public Accepted importIso(
            String project,
            String pool,
            String member,
            UploadSource file,
            String name,
            LongConsumer progress) {
        var options = Map.of("name", name, "type", StorageVolume.ISO);
        return upload(newVolume(project, pool, member), Transfer.file(file, progress), options);
    }

    /// Uploads the archive of a bucket, with its access keys; needs `storage_bucket_backup`.
    ///
    /// @param member empty on a shared pool or a standalone server
    public Accepted importBucket(
            String project,
            String pool,
            String member,
            UploadSource file,
            String name,
            LongConsumer progress) {
        var request =
                ApiRequest.of("POST", "storage-pools", pool, "buckets")
                        .query("project", project)
                        .query("target", member);
        return upload(request, Transfer.file(file, progress), Map.of("name", name));
    }

    private static ApiRequest newVolume(String project, String pool, String member) {
        return ApiRequest.of("POST", "storage-pools", pool, "volumes", StorageVolume.CUSTOM)
                .query("project", project)
                .query("target", member);
    }

    private Accepted upload(
            ApiRequest request, Path file, Map<String, String> options, LongConsumer progress) {
        return upload(request, Transfer.file(file, progress), options);
    }

    private Accepted upload(ApiRequest request, RequestBody content, Map<String, String> options) {
        var headers = new TreeMap<String, String>();
        options.forEach((option, value) -> {
            if (!value.isEmpty()) {
                headers.put("X-Incus-" + option, value);
                headers.put("X-LXD-" + option, value);
            }
        });
        return new Transfer(calls.withMinimumTimeout(TRANSFER), request)
                .put(content, headers)
                .accepted();
    }

    private void fetch(
            ExportSource source, ExportOptions options, Path partial, ExportProgress progress)
            throws IOException {
        var name = "export-" + UUID.randomUUID();
        var answer = calls.send(request(source, "POST").body(newBackup(name, options, false)));
        var operation = answer.as(Operation.class);
        var packed = false;
        try {
            awaitPacked(answer, operation, progress);
            packed = true;
            var download =
                    new Transfer(
                            calls.withMinimumTimeout(TRANSFER),
                            request(source, "GET", name, "export"));
            try (var output = new FileOutputStream(partial.toFile())) {
                download.fetchSized(output, total -> done -> progress.downloading(done, total));
            }
        } finally {
            discard(source, name, packed ? Optional.empty() : Optional.of(operation));
        }
    }

    /// Asks for format 1 of the archive's description, which every server imports. Servers without
    /// `backup_metadata_version` have no other, and ignore the field.
    ///
    /// @param allowInconsistent true for backups and transfers, which decide about pauses
    ///   themselves
    private ObjectNode newBackup(String name, ExportOptions options, boolean allowInconsistent) {
        var alone = !options.withSnapshots();
        var expiry = time.instant().plus(EXPIRY);
        var wanted =
                new NewBackup(
                        name,
                        expiry,
                        alone,
                        alone,
                        alone,
                        false,
                        allowInconsistent,
                        options.compression(),
                        null);
        return Json.mapper().<ObjectNode>valueToTree(wanted).put("version", 1);
    }

    private void awaitPacked(Answer answer, Operation operation, ExportProgress progress) {
        var operations = new OperationCalls(calls);
        // Incus and LXD never end an uncompressed export that has filled their disk.
        var expiry = Deadline.in(EXPIRY);
        for (var last = operation; ; ) {
            if (expiry.passed()) {
                throw answer.failed(new Failure.NoAnswer());
            }
            progress.packing(last);
            switch (operations.await(last, REPORT_INTERVAL)) {
                case OperationOutcome.Succeeded _ -> {
                    return;
                }
                case OperationOutcome.StillRunning(var running) -> last = running;
                case OperationOutcome.Failed(var _, var error) ->
                        throw answer.failed(new Failure.OperationFailed(error));
                // Fails if the server has lost the backup operation: after a restart, the stock
                // servers would offer the unfinished file for download.
                case OperationOutcome.Forgotten _ -> throw answer.failed(new Failure.NoAnswer());
            }
        }
    }

    /// Removes the backup from the server as far as possible, also after an interrupt.
    ///
    /// @param unfinished the operation that may still be writing it
    private void discard(ExportSource source, String name, Optional<Operation> unfinished) {
        var interrupted = Thread.interrupted();
        var operations = new OperationCalls(calls);
        unfinished
                .filter(Operation::mayCancel)
                .ifPresent(operation -> attempt(() -> operations.cancel(operation.id())));
        attempt(() -> delete(source, name));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void attempt(Runnable request) {
        try {
            request.run();
        } catch (ClientException e) {
            // Ignores a failed clean-up: the backup is already gone, or will expire.
        }
    }

    /// Builds a request for the `backups` collection of an instance or volume.
    private static ApiRequest request(ExportSource source, String method, String... below) {
        var path = source.path("backups");
        var rest = Stream.concat(path.stream().skip(1), Stream.of(below)).toArray(String[]::new);
        return ApiRequest.of(method, path.getFirst(), rest)
                .query("project", source.project())
                .query("target", source.member());
    }
}
