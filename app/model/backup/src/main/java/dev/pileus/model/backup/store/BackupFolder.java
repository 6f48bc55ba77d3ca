package dev.pileus.model.backup.store;

import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A folder with backups, each in a folder of its own. It is its own workspace.
public record BackupFolder(Path path) implements BackupStore {
    public BackupFolder {
        path = path.toAbsolutePath();
    }

    /// Reads the folder of one backup, which may have been copied under another name.
    public static StoredBackup readOne(Path directory) {
        var own = directory.toAbsolutePath();
        own = own.endsWith(".") || own.endsWith("..") ? own.normalize() : own;
        return StoredBackup.read(
                new BackupFolder(Objects.requireNonNullElse(own.getParent(), own)),
                Objects.toString(own.getFileName(), ""));
    }

    /// Also recognizes a backup that has lost its manifest, unless the folder holds others.
    @Override
    public Optional<StoredBackup> single() {
        return Files.exists(path.resolve(BackupManifest.FILE))
                        || (Files.exists(path.resolve(BackupDefinitions.FILE)) && names().isEmpty())
                ? Optional.of(readOne(path))
                : Optional.empty();
    }

    @Override
    public String location() {
        return path.normalize().toString();
    }

    @Override
    public Path workspace() {
        return path;
    }

    @Override
    public boolean deduplicates() {
        return false;
    }

    @Override
    public boolean exists() {
        return Files.isDirectory(path);
    }

    /// Refuses a folder whose parent is missing, as that of an unmounted disk is, a first backup
    /// into a repository whose `restic:` was forgotten, and a folder whose files others can read.
    @Override
    public Optional<Remark> obstacle() {
        var existing =
                Files.exists(path, LinkOption.NOFOLLOW_LINKS) ? path : path.resolveSibling("");
        if (!Files.isDirectory(existing)) {
            return Optional.of(
                    Remark.danger(
                            Files.exists(existing) ? "backup.folder.file" : "backup.file.missing",
                            existing.toString()));
        }
        if (isRepository()) {
            return Optional.of(Remark.danger("backup.folder.repository", location()));
        }
        return Files.isWritable(existing)
                ? exposure()
                : Optional.of(
                        Remark.danger(
                                "backup.folder.unwritable",
                                existing.toString(),
                                Phrase.of("exports.file.denied")));
    }

    /// Refuses this folder if others can read the files in it, or in its parent while it is
    /// missing.
    public Optional<Remark> exposure() {
        try {
            PrivateFiles.check(exists() ? path : path.resolveSibling(""));
            return Optional.empty();
        } catch (PrivateFiles.ExposedException exposed) {
            return Optional.of(
                    Remark.danger("backupsettings.exposed", location(), exposed.words()));
        } catch (IOException _) {
            // The disk may be full of what the run will clear. The draft checks again.
            return Optional.empty();
        }
    }

    /// Returns whether this is a restic repository, and holds no backup as a folder.
    public boolean isRepository() {
        return Files.isRegularFile(path.resolve("config"))
                && Files.isDirectory(path.resolve("keys"))
                && Files.isDirectory(path.resolve("snapshots"))
                && names().isEmpty();
    }

    @Override
    public void create() throws IOException {
        OwnerFiles.createFolder(path);
    }

    /// Asks the parent of a missing folder. Some shares report no capacity.
    @Override
    public OptionalLong free() {
        var existing = (Files.exists(path) ? path : path.resolveSibling("")).toFile();
        return existing.getTotalSpace() > 0
                ? OptionalLong.of(existing.getUsableSpace())
                : OptionalLong.empty();
    }

    @Override
    public List<String> names() {
        return entries(path).stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .filter(name -> !BackupNames.idOf(name).isEmpty())
                .filter(name -> Files.isDirectory(path.resolve(name), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /// Lists a folder in descending order.
    public static List<Path> entries(Path folder) {
        try (var entries = Files.list(folder)) {
            return entries.sorted(Comparator.reverseOrder()).toList();
        } catch (IOException e) {
            throw new StoreException(BackupVerifier.unreadable(folder.toString(), e));
        }
    }

    @Override
    public BackupFiles files(String name) {
        return new FolderFiles(path.resolve(name));
    }

    @Override
    public boolean holds(String name) {
        return Files.exists(path.resolve(name).resolve(BackupManifest.FILE))
                && !files(name).isMarked();
    }

    @Override
    public boolean holds(String name, String file, long bytes) {
        try {
            return Files.size(path.resolve(name).resolve(file)) == bytes;
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public BackupDraft begin(Instant now, BackupManifest.Source cluster) throws IOException {
        return FolderDraft.begin(this, now);
    }

    /// Writes the definitions, manifest and checksums of a backup whose archives are in
    /// `directory`.
    public static void describe(
            Path directory, BackupManifest manifest, BackupDefinitions definitions)
            throws IOException {
        for (var file : manifest.describe(definitions).entrySet()) {
            OwnerFiles.write(directory.resolve(file.getKey()), file.getValue());
        }
    }

    @Override
    public OptionalInt remove(
            List<String> deleted, Map<String, Set<String>> thinned, Consumer<Remark> problems)
            throws IOException {
        ThinnedDraft.discardAll(this);
        var drafts = new ArrayList<ThinnedDraft>();
        thinned.forEach((name, files) -> {
            try {
                drafts.add(ThinnedDraft.write(this, name, files));
            } catch (IOException e) {
                problems.accept(
                        Remark.danger("retention.notThinned", name, ArchiveTransfer.reason(e)));
            }
        });
        boolean retired =
                (deleted.isEmpty() && drafts.isEmpty())
                        || ReaderLock.of(path).withoutReaders(() -> retire(drafts, deleted));
        return retired ? OptionalInt.of(drafts.size()) : OptionalInt.empty();
    }

    private void retire(List<ThinnedDraft> drafts, List<String> deleted) throws IOException {
        for (var draft : drafts) {
            draft.publish();
            BackupDeletion.retire(draft.source());
        }
        for (var name : deleted) {
            BackupDeletion.retire(path.resolve(name));
        }
    }

    @Override
    public boolean isSweepDue() {
        return entries(path).stream()
                .anyMatch(entry -> BackupDeletion.isRetired(entry) || ThinnedDraft.isDraft(entry));
    }

    @Override
    public List<Remark> sweep() throws IOException {
        ThinnedDraft.discardAll(this);
        return BackupDeletion.sweep(path).stream()
                .map(left -> Remark.neutral("retention.foreign", left.toString()))
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BackupFolder folder && location().equals(folder.location());
    }

    @Override
    public int hashCode() {
        return location().hashCode();
    }
}
