package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.runtime.storage.MountPoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Reads and writes the small files in which this member records its mappings.
public final class StateFiles {
    private StateFiles() {}

    static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    /// Writes a file atomically and durably, and creates its directory.
    static void write(Path file, String text) {
        try {
            MountPoints.create(Objects.requireNonNull(file.getParent()));
            DurableFiles.writePrivate(file, text);
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    static Path realPath(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    /// Returns the entries of a directory; none if it does not exist.
    static List<Path> list(Path folder) {
        try (var entries = Files.list(folder)) {
            return entries.toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    /// Deletes a file or an empty directory, if it exists.
    public static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw failure(path, e);
        }
    }

    /// Deletes a directory that holds only records and mount points; 409 if something is mounted.
    static void deleteTree(Path folder) {
        MountPoints.below(folder).stream()
                .findFirst()
                .ifPresent(point -> {
                    throw new ApiException(409, "%s is still mounted".formatted(point));
                });
        try {
            DirectoryTree.delete(folder);
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    /// Creates a directory and its parent so that container users can traverse them.
    public static void createPassable(Path folder) {
        try {
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx--x--x")));
        } catch (IOException e) {
            throw failure(folder, e);
        }
    }

    private static ApiException failure(Path path, IOException e) {
        return new ApiException(500, "Cannot access %s: %s".formatted(path, e));
    }
}
