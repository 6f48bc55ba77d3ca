package dev.pileus.database.raft.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// File operations that survive a power loss.
public final class SyncedFiles {
    private SyncedFiles() {}

    /// Forces a file's content and metadata to disk.
    public static void sync(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /// Atomically replaces a file with a completely written one, and syncs it and its folder.
    /// Readers see either the old or the new content, even after a power loss.
    public static void replace(Path fresh, Path file) throws IOException {
        sync(fresh);
        Files.move(
                fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncFolder(file.resolveSibling(""));
    }

    /// Forces everything below a folder to disk, and the folder's entry in its parent.
    public static void syncTree(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            for (var path : paths.toList()) {
                if (Files.isDirectory(path)) {
                    syncFolder(path);
                } else {
                    sync(path);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        syncFolder(folder.resolveSibling(""));
    }

    private static void syncFolder(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
