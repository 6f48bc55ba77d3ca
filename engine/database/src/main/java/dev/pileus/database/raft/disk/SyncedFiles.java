package dev.pileus.database.raft.disk;

import java.io.IOException;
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
        try (var folder = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
            folder.force(true);
        }
    }
}
