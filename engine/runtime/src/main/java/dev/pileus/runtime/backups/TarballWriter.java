package dev.pileus.runtime.backups;

import dev.pileus.api.ApiException;
import dev.pileus.base.tar.TarRepair;
import dev.pileus.domain.backups.Archives.ArchiveWriter;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.LiveTar;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/// Joins the output of several runs of GNU tar into one tarball, and compresses it. Not
/// thread-safe.
final class TarballWriter implements ArchiveWriter {
    /// The number of zero bytes that end a tarball.
    static final int END_MARKER = 1024;

    private static final int BUFFER = 1 << 16;

    private final OutputStream tarball;
    private final @Nullable Compressor compressor;

    /// Starts a tarball on an output stream.
    ///
    /// @param command compresses its standard input; empty for no compression
    TarballWriter(OutputStream output, List<String> command) {
        compressor = command.isEmpty() ? null : new Compressor(command, output);
        // Buffers the output, so that an early failure can still be sent as an error response.
        tarball =
                new BufferedOutputStream(
                        compressor == null ? output : compressor.program.input(), BUFFER);
    }

    @Override
    public void addText(String name, String text, Instant modified) {
        var content = text.getBytes(StandardCharsets.UTF_8);
        var entry = new TarArchiveEntry(name);
        entry.setSize(content.length);
        entry.setMode(0100600);
        entry.setUserName("root");
        entry.setModTime(modified.toEpochMilli());
        var header = new byte[TarConstants.DEFAULT_RCDSIZE];
        entry.writeEntryHeader(header);
        try {
            tarball.write(header);
            tarball.write(content);
            tarball.write(new byte[Math.floorMod(-content.length, header.length)]);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void addTree(String name, Path folder) throws InterruptedException {
        try {
            add(name, folder, List.of("."));
            var byComment =
                    NestedSubvolume.in(folder).stream()
                            .collect(
                                    Collectors.groupingBy(
                                            NestedSubvolume::comment,
                                            Collectors.mapping(
                                                    one -> "./" + one.path() + "\0",
                                                    Collectors.joining())));
            for (var paths : byComment.entrySet()) {
                repeat(name, folder, paths.getValue(), paths.getKey());
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Adds the entries of directories once more, with a PAX comment.
    ///
    /// @param paths each ends with a NUL
    private void repeat(String name, Path folder, String paths, String comment)
            throws IOException, InterruptedException {
        var list = Files.createTempFile("pileus-subvolumes", "");
        try {
            Files.writeString(list, paths, StandardCharsets.ISO_8859_1);
            add(
                    name,
                    folder,
                    List.of(
                            "--pax-option=comment:=" + comment,
                            "--no-recursion",
                            "--null",
                            "--files-from=" + list));
        } finally {
            Files.delete(list);
        }
    }

    private void add(String name, Path folder, List<String> selection)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                "--file=-",
                                "--directory=" + folder,
                                "--format=posix",
                                "--pax-option=delete=atime,delete=ctime",
                                "--numeric-owner",
                                "--xattrs",
                                "--xattrs-include=*",
                                "--sparse",
                                "--transform=s,^\\.,"
                                        + name.replaceAll("[\\\\&,]", "\\\\$0")
                                        + ",S"));
        if (BackupCheck.isOfInstance(name)) {
            // Excludes a backup.yaml that came with the image, since the backup has its own with
            // the instance's configuration.
            command.addAll(List.of("--anchored", "--exclude=./backup.yaml"));
        }
        command.addAll(selection);
        try (var tar = LiveTar.start(command)) {
            try {
                TarRepair.copyEntries(tar.output(), tarball);
            } catch (EOFException e) {
                // Prefers tar's own error, unless it is the client that has gone and tar still
                // runs.
                if (tar.output().read() < 0) {
                    LiveTar.requireSuccess(tar);
                }
                throw e;
            }
            LiveTar.requireSuccess(tar);
        }
    }

    @Override
    public void finish() throws InterruptedException {
        try {
            tarball.write(new byte[END_MARKER]);
            tarball.flush();
            if (compressor != null) {
                compressor.finish();
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private ApiException failure(IOException problem) {
        var cause = compressor == null || compressor.failure == null ? problem : compressor.failure;
        return new ApiException(
                500,
                "Cannot write the backup: "
                        + Objects.requireNonNullElse(cause.getMessage(), "the client has gone"));
    }

    @Override
    public void close() {
        if (compressor != null) {
            compressor.stop();
        }
    }

    /// A compression program, and the thread that copies its output to the backup's stream.
    private static final class Compressor {
        private final HostPipe program;
        private final CompletableFuture<Void> passed;
        private volatile @Nullable IOException failure;

        Compressor(List<String> command, OutputStream output) {
            program = HostPipe.through(command);
            // Uses a platform thread, since reading from a process would block a virtual thread's
            // carrier.
            passed =
                    CompletableFuture.runAsync(
                            () -> pass(output),
                            Thread.ofPlatform().daemon().name("backup-output")::start);
        }

        private void pass(OutputStream output) {
            var drained = false;
            try {
                program.output().transferTo(output);
                drained = true;
            } catch (IOException e) {
                failure = e;
            } finally {
                if (!drained) {
                    // Kills the compressor, so that the thread writing to it fails instead of
                    // blocking on the full pipe.
                    program.close();
                }
            }
        }

        void finish() throws IOException {
            program.input().close();
            passed.join();
            var problem = failure;
            if (problem != null) {
                throw problem;
            }
            program.requireSuccess(500);
        }

        /// Kills the compression program, and waits until nothing more is written to the backup's
        /// stream.
        void stop() {
            program.close();
            passed.exceptionally(_ -> null).join();
        }
    }
}
