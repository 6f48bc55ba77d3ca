package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sha256;
import dev.pileus.base.TimeSlice;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.LiveTar;
import dev.pileus.runtime.apparmor.ArchiveSandbox;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Streams directories as tarballs followed by their SHA-256, because a tarball that lacks its last
/// files looks complete.
public final class TarStreams {
    private static final int BUFFER = 1 << 16;
    private static final int DIGEST = 32;

    /// Opens a stream of a directory, which the caller must close. The stream fails before its end
    /// if part of the directory is unreadable, or a file shrinks while it is read.
    public InputStream read(Path folder) {
        return new DigestedTarball(Tar.reading(folder));
    }

    /// Extracts a stream made by [#read] into a new directory and syncs it to disk. A failure may
    /// leave a partial directory.
    ///
    /// @param folder must not exist
    public void receive(InputStream stream, Path folder) {
        try {
            DirFolders.makeParent(folder);
            Files.createDirectory(folder);
        } catch (IOException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
        receiveInto(stream, folder);
    }

    /// Extracts a stream made by [#read] into an existing, empty directory and syncs it to disk.
    public void receiveInto(InputStream stream, Path folder) {
        try {
            fill(folder, stream);
        } catch (IOException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
        DirFolders.settle(folder);
    }

    private static void fill(Path folder, InputStream stream) throws IOException {
        try (var tar = Tar.filling(folder)) {
            var whole = pump(stream, tar.input());
            tar.requireSuccess(500);
            if (!whole) {
                throw broken("it ended early, or was damaged");
            }
        }
    }

    /// Copies the tarball to tar and verifies the trailing digest, which is held back from the
    /// output.
    ///
    /// @return false if the digest does not match, or if tar stopped reading and reports its own
    ///   error
    private static boolean pump(InputStream input, OutputStream output) throws IOException {
        var digest = Sha256.newDigest();
        var held = input.readNBytes(DIGEST);
        var buffer = new byte[BUFFER];
        for (var count = input.read(buffer); count >= 0; count = input.read(buffer)) {
            var all = Arrays.copyOf(held, held.length + count);
            System.arraycopy(buffer, 0, all, held.length, count);
            var ready = Math.max(0, all.length - DIGEST);
            digest.update(all, 0, ready);
            if (!isTaken(all, ready, output)) {
                return false;
            }
            held = Arrays.copyOfRange(all, ready, all.length);
        }
        output.close();
        return MessageDigest.isEqual(held, digest.digest());
    }

    private static boolean isTaken(byte[] bytes, int count, OutputStream output) {
        try {
            output.write(bytes, 0, count);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /// Returns the total size in bytes of the regular files below a directory, skipping entries
    /// that cannot be read.
    public long size(Path folder) {
        var sum = new AtomicLong();
        var slice = new TimeSlice();
        try {
            Files.walkFileTree(
                    folder,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
                            slice.pauseIfSpent();
                            sum.addAndGet(facts.isRegularFile() ? facts.size() : 0);
                            return FileVisitResult.CONTINUE;
                        }

                        // Skips a file that was just deleted, or whose path is too long.
                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult postVisitDirectory(
                                Path directory, @Nullable IOException e) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sum.get();
    }

    private static ApiException broken(String why) {
        return new ApiException(500, "The copy is not complete: " + why);
    }

    /// Yields tar's output followed by its digest; throws instead of the digest if tar fails.
    private static final class DigestedTarball extends InputStream {
        private final HostPipe tar;
        private final MessageDigest digest = Sha256.newDigest();
        private @Nullable InputStream end;

        DigestedTarball(HostPipe tar) {
            this.tar = tar;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (end == null) {
                var count = tar.output().read(buffer, offset, length);
                if (count >= 0) {
                    digest.update(buffer, offset, count);
                    return count;
                }
                end = end();
            }
            return end.read(buffer, offset, length);
        }

        private InputStream end() throws IOException {
            try {
                LiveTar.requireSuccess(tar);
            } catch (ApiException e) {
                throw new IOException(e.text(), e);
            }
            return new ByteArrayInputStream(digest.digest());
        }

        @Override
        public void close() {
            tar.close();
        }
    }

    /// Runs GNU tar as root. It preserves numeric owners, setuid modes, device nodes, hard links,
    /// sparse files and extended attributes, and never writes through a symbolic link that it has
    /// extracted.
    private static final class Tar {
        private static final List<String> EVERYTHING =
                List.of(
                        "--numeric-owner",
                        "--xattrs",
                        "--xattrs-include=*",
                        "--acls",
                        "--format=posix",
                        "--file=-");

        private Tar() {}

        /// Starts archiving a directory to the pipe's output.
        static HostPipe reading(Path folder) {
            return LiveTar.start(arguments(folder, "--sparse", "."));
        }

        /// Starts extracting the pipe's input into an existing directory.
        static HostPipe filling(Path folder) {
            return HostPipe.into(
                    Stream.concat(
                                    Stream.of("tar"),
                                    arguments(
                                            folder,
                                            "--extract",
                                            "--same-owner",
                                            "--preserve-permissions",
                                            "--delay-directory-restore")
                                            .stream())
                            .toList(),
                    ArchiveSandbox.filling(folder));
        }

        private static List<String> arguments(Path folder, String... more) {
            return Stream.of(List.of("--directory=" + folder), EVERYTHING, List.of(more))
                    .flatMap(List::stream)
                    .toList();
        }
    }
}
