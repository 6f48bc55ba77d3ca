package dev.pileus.model.backup.store;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// Deletes a backup in two steps, so that a kill leaves nothing that looks whole: renames its
/// folder, then deletes the files that its manifest lists, the manifest last.
public final class BackupDeletion {
    private static final String SUFFIX = ".deleted";
    private static final Pattern RETIRED =
            Pattern.compile("\\d{8}T\\d{6}Z(-incomplete|-thinned(-\\d+)?)?\\.deleted");

    private BackupDeletion() {}

    public static void retire(Path backup) throws IOException {
        var retired = Path.of(backup + SUFFIX);
        DurableFiles.rename(backup, retired);
        DurableFiles.syncName(retired);
    }

    static boolean isRetired(Path entry) {
        return RETIRED.matcher(String.valueOf(entry.getFileName())).matches()
                && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
    }

    /// Deletes all retired backups, also those of a killed run. Returns the folders that stay
    /// because of foreign files.
    static List<Path> sweep(Path folder) throws IOException {
        var left = new ArrayList<Path>();
        try (var entries = Files.list(folder.toRealPath())) {
            for (var entry : entries.toList()) {
                if (isRetired(entry)) {
                    var files = ownFiles(entry);
                    for (var file : files) {
                        delete(entry, entry.resolve(file));
                    }
                    deleteIfEmpty(entry);
                    if (!files.isEmpty() && Files.exists(entry)) {
                        left.add(entry);
                    }
                }
            }
        }
        return left;
    }

    private static List<String> ownFiles(Path directory) throws IOException {
        try {
            var manifest =
                    Json.mapper()
                            .readValue(
                                    new FolderFiles(directory).readAll(BackupManifest.FILE),
                                    BackupManifest.class);
            return manifest != null && manifest.version() <= BackupManifest.VERSION
                    ? manifest.files()
                    : List.of();
        } catch (NoSuchFileException | LimitedInput.LimitException | JacksonException unknown) {
            return List.of();
        }
    }

    /// Deletes a regular file and the folders that become empty, unless a link is on the way.
    private static void delete(Path directory, Path file) throws IOException {
        var chain = Stream.iterate(file, path -> !directory.equals(path), Path::getParent).toList();
        if (chain.stream().anyMatch(Files::isSymbolicLink)) {
            return;
        }
        if (Files.isRegularFile(file)) {
            Files.delete(file);
        }
        for (var parent : chain.subList(1, chain.size())) {
            deleteIfEmpty(parent);
        }
    }

    private static void deleteIfEmpty(Path directory) throws IOException {
        try {
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(directory);
            }
        } catch (DirectoryNotEmptyException inUse) {
            // It holds further archives, or foreign files.
        }
    }
}
