package dev.pileus.model.backup.store;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;

/// A backup that holds some archives of another, while it is being written in `ID.thinning`. The
/// original is not changed, and one rename publishes the draft, so that a kill at any point leaves
/// a valid backup with those archives. The caller holds the folder's lock.
public record ThinnedDraft(StoredBackup original, Path source, Path directory) {
    private static final String SUFFIX = ".thinning";

    /// Writes the draft. Links the archives, or copies them where the file system has no hard
    /// links.
    ///
    /// @param files the [BackupItem#file] of each archive to keep
    public static ThinnedDraft write(BackupFolder folder, String name, Set<String> files)
            throws IOException {
        var original = StoredBackup.read(folder, name);
        if (!original.problems().isEmpty()) {
            throw new IOException(original.id() + " has become unreadable");
        }
        var draft =
                new ThinnedDraft(
                        original,
                        folder.path().resolve(name),
                        folder.path().resolve(original.id() + SUFFIX));
        var manifest = original.requireManifest().thinned(files);
        for (var item : manifest.items()) {
            draft.add(item);
        }
        BackupFolder.describe(draft.directory, manifest, original.definitions());
        return draft;
    }

    private void add(BackupItem item) throws IOException {
        var file = directory.resolve(item.file());
        OwnerFiles.createFolder(DurableFiles.directory(file));
        try {
            Files.createLink(file, source.resolve(item.file()).toRealPath());
        } catch (IOException | UnsupportedOperationException noLinks) {
            try (var output = OwnerFiles.open(file)) {
                Files.copy(source.resolve(item.file()), output);
            }
            if (Files.mismatch(source.resolve(item.file()), file) >= 0) {
                throw new IOException("The copy of " + item.file() + " differs", noLinks);
            }
        }
        OwnerFiles.sync(file);
    }

    /// Makes the draft a backup.
    public void publish() throws IOException {
        var named =
                directory.resolveSibling(
                        BackupNames.thinned(
                                original.id(),
                                name ->
                                        Files.exists(
                                                directory.resolveSibling(name),
                                                LinkOption.NOFOLLOW_LINKS)));
        DurableFiles.rename(directory, named);
        DurableFiles.syncName(named);
    }

    static boolean isDraft(Path entry) {
        return String.valueOf(entry.getFileName()).matches("\\d{8}T\\d{6}Z\\" + SUFFIX);
    }

    /// Deletes the drafts that were not published. Follows no links.
    static void discardAll(BackupFolder folder) throws IOException {
        for (var entry : BackupFolder.entries(folder.path())) {
            if (isDraft(entry)) {
                FolderDraft.remove(entry);
            }
        }
    }
}
