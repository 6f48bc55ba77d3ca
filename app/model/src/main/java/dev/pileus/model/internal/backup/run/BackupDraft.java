package dev.pileus.model.internal.backup.run;

import dev.pileus.base.internal.DurableFiles;
import dev.pileus.base.internal.FileNames;
import dev.pileus.base.internal.Sha256;
import dev.pileus.model.internal.backup.store.ArchiveFormat;
import dev.pileus.model.internal.backup.store.BackupAttachment;
import dev.pileus.model.internal.backup.store.BackupDefinitions;
import dev.pileus.model.internal.backup.store.BackupFolder;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.BackupManifest;
import dev.pileus.model.internal.backup.store.OwnerFiles;
import dev.pileus.model.internal.backup.store.StoredBackup;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A backup that is being written, in `ID.partial`. One rename publishes it, so that a run which
/// breaks off leaves nothing that looks like a backup. The caller holds the folder's lock.
final class BackupDraft implements AutoCloseable {
    private static final int LONGEST_NAME = 80;
    private static final Pattern OWN_FILE =
            Pattern.compile(
                    "manifest\\.json|definitions\\.json|SHA256SUMS|settings\\.json|images[/\\\\].+|(instances|volumes)[/\\\\].+\\.(iso|tar(\\.(gz|zst|xz))?)");

    private final String id;
    private final Path directory;

    /// The name on the server that has claimed each path, by that path in lower case.
    private final Map<String, String> claims = new HashMap<>();

    private final List<BackupAttachment> attachments = new CopyOnWriteArrayList<>();

    /// Writes the content of a file.
    interface Content {
        void writeTo(OutputStream file) throws IOException;
    }

    private BackupDraft(String id, Path directory) {
        this.id = id;
        this.directory = directory;
    }

    /// Removes the drafts of killed runs, and begins a new one under the first free ID from `now`.
    static BackupDraft begin(BackupFolder folder, Instant now) throws IOException {
        for (var abandoned : folder.partial()) {
            remove(abandoned.directory());
        }
        var names =
                folder.entries().stream()
                        .map(entry -> String.valueOf(entry.getFileName()))
                        .toList();
        var id =
                Stream.iterate(now, time -> time.plusSeconds(1))
                        .map(BackupFolder.ID::format)
                        .filter(one -> names.stream().noneMatch(name -> name.startsWith(one)))
                        .findFirst()
                        .orElseThrow();
        var directory = folder.path().resolve(id + BackupFolder.PARTIAL);
        OwnerFiles.createFolder(directory);
        return new BackupDraft(id, directory);
    }

    Path directory() {
        return directory;
    }

    /// Returns the relative path for an archive. It is ASCII, and is legal and unique on Linux,
    /// macOS and Windows, so that the folder can be copied among them.
    synchronized String fileFor(BackupCandidate one, ArchiveFormat format) {
        var path = claim(one.volume() == null ? "instances" : "volumes", one.project(), "");
        if (one.volume() != null) {
            path = claim(path, one.pool(), "");
            path = one.member().isEmpty() ? path : claim(path, one.member(), "");
        }
        return claim(path, one.name(), format.extension());
    }

    private String claim(String parent, String name, String extension) {
        var ascii = name.replaceAll("[^\\w.-]", "_");
        var stem = FileNames.portable(ascii.substring(0, Math.min(ascii.length(), LONGEST_NAME)));
        for (int number = 1; ; number++) {
            var path = parent + "/" + stem + (number == 1 ? "" : "+" + number) + extension;
            if (claims.computeIfAbsent(path.toLowerCase(Locale.ROOT), _ -> name).equals(name)) {
                return path;
            }
        }
    }

    /// Stores a further file for the manifest, or leaves none. Thread-safe.
    ///
    /// @param name `settings.json`, or a portable path below `images/`
    BackupAttachment attach(String name, Content content) throws IOException {
        BackupItem.requireWithinBackup(name);
        var file = directory.resolve(name);
        var digest = Sha256.newDigest();
        try (var output = new DigestOutputStream(OwnerFiles.open(file), digest)) {
            content.writeTo(output);
            OwnerFiles.sync(file);
        } catch (IOException | RuntimeException failed) {
            Files.deleteIfExists(file);
            throw failed;
        }
        var stored =
                new BackupAttachment(
                        name, Files.size(file), HexFormat.of().formatHex(digest.digest()));
        attachments.add(stored);
        return stored;
    }

    void detach(BackupAttachment stored) throws IOException {
        attachments.remove(stored);
        Files.delete(directory.resolve(stored.file()));
    }

    List<BackupAttachment> attachments() {
        return List.copyOf(attachments);
    }

    /// Gives the backup its final name, and returns it as read from the disk.
    StoredBackup publish(BackupManifest manifest, BackupDefinitions definitions)
            throws IOException {
        BackupFolder.describe(directory, manifest, definitions);
        // Drops the empty folders of failed exports.
        removeIf(directory, _ -> false);
        var named =
                directory.resolveSibling(manifest.isComplete() ? id : id + BackupFolder.INCOMPLETE);
        DurableFiles.rename(directory, named);
        DurableFiles.syncName(named);
        return StoredBackup.read(id, named);
    }

    /// Removes the draft unless it was published.
    @Override
    public void close() throws IOException {
        if (Files.exists(directory)) {
            remove(directory);
        }
    }

    private static void remove(Path draft) throws IOException {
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
