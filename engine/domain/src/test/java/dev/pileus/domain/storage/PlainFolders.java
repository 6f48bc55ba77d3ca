package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.domain.instances.creation.RootVolumeFiller;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// Folders of plain files.
public class PlainFolders implements RootVolumeFiller.RootFolders {
    public void make(Path folder) {
        delete(folder);
        attempt(() -> Files.createDirectories(folder));
    }

    public void copy(Path from, Path to) {
        if (!exists(from)) {
            throw new ApiException(500, "The files are missing");
        }
        attempt(() -> {
            Files.createDirectories(to);
            try (var tree = Files.walk(from)) {
                for (var path : tree.skip(1).toList()) {
                    Files.copy(path, to.resolve(from.relativize(path)));
                }
            }
            return to;
        });
    }

    public void move(Path from, Path to) {
        attempt(() -> {
            Files.createDirectories(to.resolveSibling("."));
            return Files.move(from, to);
        });
    }

    public void delete(Path... gone) {
        List.of(gone).forEach(this::remove);
    }

    private void remove(Path folder) {
        if (!exists(folder)) {
            return;
        }
        attempt(() -> {
            DirectoryTree.delete(folder);
            return folder;
        });
    }

    @Override
    public void create(Path rootfs) {
        make(rootfs);
    }

    public List<Path> list(Path folder) {
        try (var parts = Files.list(folder)) {
            return parts.toList();
        } catch (IOException none) {
            return List.of();
        }
    }

    @Override
    public boolean exists(Path folder) {
        return Files.exists(folder);
    }

    private static void attempt(Attempt attempt) {
        try {
            attempt.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @FunctionalInterface
    private interface Attempt {
        Path run() throws IOException;
    }

    public void moveIfThere(Path from, Path to) {
        if (exists(from)) {
            delete(to);
            move(from, to);
        }
    }

    /// Returns the directories and files of a folder as a zip archive.
    public byte[] pack(Path folder) {
        if (!exists(folder)) {
            throw new ApiException(500, "The files are missing");
        }
        var bytes = new ByteArrayOutputStream();
        attempt(() -> {
            try (var zip = new ZipOutputStream(bytes);
                    var tree = Files.walk(folder)) {
                for (var path : tree.skip(1).toList()) {
                    var directory = Files.isDirectory(path);
                    zip.putNextEntry(
                            new ZipEntry(folder.relativize(path) + (directory ? "/" : "")));
                    if (!directory) {
                        Files.copy(path, zip);
                    }
                }
            }
            return folder;
        });
        return bytes.toByteArray();
    }

    public void unpack(InputStream stream, Path folder) {
        attempt(() -> {
            Files.createDirectories(folder);
            try (var zip = new ZipInputStream(new ByteArrayInputStream(stream.readAllBytes()))) {
                for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    if (entry.isDirectory()) {
                        Files.createDirectories(folder.resolve(entry.getName()));
                    } else {
                        Files.copy(zip, folder.resolve(entry.getName()));
                    }
                }
            }
            return folder;
        });
    }
}
