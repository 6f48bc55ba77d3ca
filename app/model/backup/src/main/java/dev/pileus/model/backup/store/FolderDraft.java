package dev.pileus.model.backup.store;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A backup that is being written in `ID.partial`. One rename publishes it, so that a run which
/// breaks off leaves nothing that looks like a backup.
record FolderDraft(BackupFolder folder, String id, Path directory) implements BackupDraft {
    private static final Pattern OWN_FILE =
            Pattern.compile(
                    "manifest\\.json|definitions\\.json|SHA256SUMS|settings\\.json|images[/\\\\].+|(instances|volumes)[/\\\\].+\\.(iso|tar(\\.(gz|zst|xz))?)");

    static FolderDraft begin(BackupFolder folder, Instant now) throws IOException {
        for (var name : folder.names()) {
            if (name.endsWith(BackupNames.PARTIAL)) {
                remove(folder.path().resolve(name));
            }
        }
        PrivateFiles.check(folder.path());
        var taken =
                BackupFolder.entries(folder.path()).stream()
                        .map(entry -> String.valueOf(entry.getFileName()))
                        .toList();
        var id = BackupNames.nextId(now, taken);
        var directory = folder.path().resolve(id + BackupNames.PARTIAL);
        OwnerFiles.createFolder(directory);
        return new FolderDraft(folder, id, directory);
    }

    @Override
    public Output create(String name) throws IOException {
        BackupItem.requireWithinBackup(name);
        var file = directory.resolve(name);
        var stream = OwnerFiles.open(file);
        return new Output() {
            private boolean committed;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                stream.write(bytes, offset, length);
            }

            @Override
            public long commit() throws IOException {
                stream.close();
                OwnerFiles.sync(file);
                long size = Files.size(file);
                committed = true;
                return size;
            }

            @Override
            public void close() throws IOException {
                try {
                    stream.close();
                } finally {
                    if (!committed) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        };
    }

    @Override
    public void discard(String file) throws IOException {
        Files.delete(directory.resolve(file));
    }

    @Override
    public StoredBackup publish(BackupManifest manifest, BackupDefinitions definitions)
            throws IOException {
        BackupFolder.describe(directory, manifest, definitions);
        // Drops the empty folders of failed exports.
        removeIf(directory, _ -> false);
        var name = BackupNames.published(id, manifest);
        var named = directory.resolveSibling(name);
        DurableFiles.rename(directory, named);
        DurableFiles.syncName(named);
        return StoredBackup.read(folder, name);
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(directory)) {
            remove(directory);
        }
    }

    /// Deletes the files that a backup writes, and leaves others.
    static void remove(Path draft) throws IOException {
        removeIf(draft, OWN_FILE.asMatchPredicate());
    }

    /// Deletes the files whose relative path matches, and all empty folders. Follows no links.
    private static void removeIf(Path root, Predicate<String> unwanted) throws IOException {
        try (var paths = Files.walk(root)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        ? isEmpty(path)
                        : unwanted.test(root.relativize(path).toString())) {
                    Files.delete(path);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }
}
