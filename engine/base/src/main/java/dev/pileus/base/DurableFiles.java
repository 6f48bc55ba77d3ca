package dev.pileus.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Writes and renames files so that readers see the old or the new content, even after a power
/// loss. Ignores interrupts. Windows cannot sync a directory, so there the last rename may be lost.
public final class DurableFiles {
    /// The types of shared and user-space file systems that may refuse to sync a directory.
    private static final String SHARED = "cifs|smb.*|.*fuse.*|vboxsf|9p|webdav";

    private static final Retry WHILE_OPEN =
            Retry.every(Duration.ofMillis(50)).times(40).uninterruptibly();

    private static final Set<PosixFilePermission> OWNER_DIRECTORY =
            PosixFilePermissions.fromString("rwx------");

    private DurableFiles() {}

    /// Replaces a file's text, with mode 0600. Creates missing directories with mode 0700; existing
    /// ones keep theirs. On Windows, the user's profile directory protects the file.
    public static void writePrivate(Path file, String text) throws IOException {
        createDirectory(file);
        write(file, text, "rw-------");
    }

    /// Creates the parent directory of a file if necessary, and sets its mode to 0700.
    public static void closeDirectory(Path file) throws IOException {
        var directory = createDirectory(file);
        if (isPosix(directory)) {
            Files.setPosixFilePermissions(directory, OWNER_DIRECTORY);
        }
    }

    private static Path createDirectory(Path file) throws IOException {
        var directory = directory(file);
        return isPosix(directory)
                ? Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(OWNER_DIRECTORY))
                : Files.createDirectories(directory);
    }

    /// Replaces a file's text through [#publish]. The directory must exist. The text is never
    /// visible with wider permissions.
    ///
    /// @param permissions such as `rw-r--r--`; ignored on Windows
    public static void write(Path file, String text, String permissions) throws IOException {
        // A temporary file is created with mode 0600.
        var draft = Files.createTempFile(directory(file), ".", ".new");
        try {
            Files.write(draft, text.getBytes(StandardCharsets.UTF_8));
            if (isPosix(draft)) {
                Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
            }
            publish(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /// Syncs a complete file, renames it over another, and syncs the directory.
    public static void replace(Path draft, Path file) throws IOException {
        sync(draft);
        rename(draft, file);
        sync(directory(file));
    }

    /// Works as [#replace], for a directory that a user has chosen: see [#syncName].
    public static void publish(Path draft, Path file) throws IOException {
        sync(draft);
        rename(draft, file);
        syncName(file);
    }

    /// Renames atomically, over an existing file, and syncs nothing. Unlike a plain `Files.move`,
    /// never copies, and accepts a read-only directory.
    public static void rename(Path from, Path to) throws IOException {
        retryWhileOpen(to, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /// Repeats a rename for two seconds on Windows, which refuses it while a reader, a virus
    /// scanner or the indexer has either file open.
    static void retryWhileOpen(Path file, Rename rename) throws IOException {
        Runnable attempt =
                () -> {
                    try {
                        rename.run();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        try {
            WHILE_OPEN.run(
                    attempt,
                    UncheckedIOException.class,
                    failed -> !isPosix(file) && mayBeOpen(failed));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /// Recognises a denied access and a sharing violation, which has no class of its own.
    private static boolean mayBeOpen(UncheckedIOException failed) {
        var cause = Objects.requireNonNull(failed.getCause());
        return cause instanceof AccessDeniedException
                || cause.getClass() == FileSystemException.class;
    }

    interface Rename {
        void run() throws IOException;
    }

    /// Forces a file's content, or a directory's entries, to disk. That can take minutes, for which
    /// a virtual thread would keep its carrier, so it waits for a platform thread instead.
    public static void sync(Path path) throws IOException {
        if (!Thread.currentThread().isVirtual()) {
            force(path);
            return;
        }
        var failure =
                CompletableFuture.supplyAsync(
                                () -> tryForce(path),
                                Thread.ofPlatform().daemon().name("sync")::start)
                        .join();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private static Optional<IOException> tryForce(Path path) {
        try {
            force(path);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private static void force(Path path) throws IOException {
        var isDirectory = Files.isDirectory(path);
        if (isDirectory && !isPosix(path)) {
            return;
        }
        // Windows flushes only a file that is open for writing.
        var writing = !isDirectory && Files.isWritable(path);
        var mode = writing ? StandardOpenOption.WRITE : StandardOpenOption.READ;
        // Uses an asynchronous channel, since an interrupt would close a FileChannel.
        try (var channel = AsynchronousFileChannel.open(path, mode)) {
            channel.force(true);
        }
    }

    /// Syncs a file's directory, unless that may not be listed or is a share that refuses it.
    public static void syncName(Path file) throws IOException {
        var directory = directory(file);
        try {
            sync(directory);
        } catch (IOException failed) {
            if (Files.isReadable(directory)
                    && !Files.getFileStore(directory).type().matches(SHARED)) {
                throw failed;
            }
        }
    }

    /// Syncs everything below a directory, and its entry in its parent. Follows no links.
    public static void syncTree(Path root) throws IOException {
        try (var paths = Files.walk(root)) {
            for (var path : paths.filter(one -> !Files.isSymbolicLink(one)).toList()) {
                sync(path);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        sync(directory(root));
    }

    /// Returns the absolute directory of a file; fails for the root directory.
    public static Path directory(Path file) throws IOException {
        var directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + " is a directory");
        }
        return directory;
    }

    /// Returns whether a path has POSIX permissions, which it lacks on Windows.
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
