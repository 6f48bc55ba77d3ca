package dev.pileus.runtime.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.tar.ZeroRuns;
import dev.pileus.domain.backups.ArchiveKind;
import dev.pileus.domain.backups.Archives.ArchiveContents;
import dev.pileus.domain.backups.Archives.UploadedArchive;
import dev.pileus.domain.backups.DiskIdMap;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.apparmor.ArchiveSandbox;
import dev.pileus.runtime.backups.BackupLayout.Span;
import dev.pileus.runtime.images.Compression;
import dev.pileus.runtime.images.Unpacking;
import dev.pileus.runtime.posix.PathHandle;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An uploaded archive in a directory of its own. Extracting its directories in the order of the
/// archive decompresses it only once. Not thread-safe.
final class UploadedTarball implements UploadedArchive {
    private static final int BUFFER = 1 << 16;

    private final Path folder;
    private final Path file;
    private BackupLayout layout = new BackupLayout();

    /// The process that decompresses the archive; `position` bytes of its output have been read.
    private @Nullable HostPipe reader;

    private long position;

    UploadedTarball(Path folder) {
        this.folder = folder;
        this.file = folder.resolve("archive");
    }

    Path file() {
        return file;
    }

    @Override
    public ArchiveContents inspect() {
        layout = BackupCheck.of(file, compression());
        return new ArchiveContents(
                yaml(ArchiveKind.INDEX)
                        .orElseThrow(() ->
                                new ApiException(
                                        400,
                                        "This is no backup: it has no \"%s\""
                                                .formatted(ArchiveKind.INDEX))),
                yaml(ArchiveKind.INSTANCE_CONFIG),
                layout.spans().stream().map(Span::directory).collect(Collectors.toSet()));
    }

    private Compression compression() {
        Compression found;
        try {
            found = Compression.of(file);
        } catch (ApiException unknown) {
            throw noTarball();
        }
        if (found == Compression.SQUASHFS) {
            throw noTarball();
        }
        found.requireProgram("backup");
        return found;
    }

    private static ApiException noTarball() {
        return new ApiException(
                400,
                "A backup must be a tarball, plain or compressed with gzip, bzip2, xz or zstd");
    }

    private Optional<YamlNode> yaml(String entry) {
        var copy = BackupCheck.copyOf(file, entry);
        try {
            return Files.exists(copy)
                    ? Optional.of(YamlReader.read(Files.readAllBytes(copy)))
                    : Optional.empty();
        } catch (YamlException e) {
            throw new ApiException(
                    400, "The backup's \"%s\" is invalid: %s".formatted(entry, e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void extract(String directory, Path target, DiskIdMap ids) throws InterruptedException {
        var depth = directory.split("/", -1).length;
        // Strips the directory from the entry names; the flag S leaves the targets of symbolic
        // links unchanged.
        var transform = "s,^\\(\\./\\)\\?[^/]*" + "/[^/]*".repeat(depth - 1) + ",.,S";
        // Unpacks on a platform thread, since the system calls would block a virtual thread's
        // carrier.
        var work =
                new FutureTask<>(() -> {
                    unpack(directory, transform, target, ids);
                    return target;
                });
        var worker = Thread.ofPlatform().daemon().name("backup-import").start(work);
        try {
            work.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            // Stops the unpacking thread and waits for it, since the caller deletes the files next.
            worker.interrupt();
            worker.join();
            throw e;
        }
    }

    private void unpack(String directory, String transform, Path target, DiskIdMap ids)
            throws InterruptedException {
        try (var root = PathHandle.at(target)) {
            clear(target, root);
            var subvolumes =
                    root.isSubvolume()
                            ? layout.subvolumesIn(directory)
                            : List.<NestedSubvolume>of();
            for (var subvolume : subvolumes) {
                subvolume.create(root);
            }
            Unpacking.stream(target, transform, output -> copy(directory, output));
            var owned = BackupCheck.isOfInstance(directory) ? target.resolve("rootfs") : target;
            if (!Files.isDirectory(owned, LinkOption.NOFOLLOW_LINKS)) {
                throw new ApiException(
                        400, "The backup has no root file system in \"%s\"".formatted(directory));
            }
            OwnerShift.undo(owned, ids);
            for (var subvolume : subvolumes) {
                subvolume.setReadOnly(root, subvolume.readOnly());
            }
            root.syncFileSystem();
        } catch (IOException e) {
            throw new ApiException(500, "Cannot unpack the backup: " + e.getMessage());
        }
    }

    /// Empties a directory, and removes the ACLs and attributes that an earlier snapshot gave it.
    private static void clear(Path target, PathHandle root) throws IOException {
        for (var subvolume : NestedSubvolume.in(target)) {
            subvolume.setReadOnly(root, false);
        }
        try (var entries = Files.list(target)) {
            for (var entry : entries.toList()) {
                DirectoryTree.delete(entry);
            }
        }
        for (var name : root.attributes().names()) {
            if (OwnerShift.ACLS.contains(name) || name.startsWith("user.")) {
                root.attributes().remove(name);
            }
        }
    }

    /// Writes a tarball with the entries of one directory.
    private void copy(String directory, OutputStream output)
            throws IOException, InterruptedException {
        for (var span : layout.spans()) {
            if (span.directory().equals(directory)) {
                if (reader == null || span.start() < position) {
                    rewind();
                }
                advance(span.start(), OutputStream.nullOutputStream());
                for (var sparse : layout.holes().subMap(span.start(), span.end()).entrySet()) {
                    advance(sparse.getKey(), output);
                    position +=
                            ZeroRuns.copyAsSparse(
                                    Objects.requireNonNull(reader).output(),
                                    sparse.getValue(),
                                    output);
                }
                advance(span.end(), output);
            }
        }
        output.write(new byte[TarballWriter.END_MARKER]);
    }

    private void rewind() {
        stopReading();
        var unpacker = compression().unpacker();
        reader =
                HostPipe.from(
                        file,
                        unpacker.isEmpty() ? List.of("cat") : unpacker,
                        ArchiveSandbox.reading(file));
        position = 0;
    }

    private void advance(long end, OutputStream output) throws IOException, InterruptedException {
        var input = Objects.requireNonNull(reader).output();
        var buffer = new byte[BUFFER];
        while (position < end) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            var count = input.read(buffer, 0, (int) Math.min(BUFFER, end - position));
            if (count < 0) {
                throw new EOFException("it ends early");
            }
            output.write(buffer, 0, count);
            position += count;
        }
    }

    private void stopReading() {
        if (reader != null) {
            reader.close();
        }
    }

    @Override
    public void close() {
        stopReading();
        DirectoryTree.deleteUnchecked(folder);
    }
}
