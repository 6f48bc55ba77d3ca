package dev.pileus.model.internal.backup.store;

import dev.pileus.api.Json;
import dev.pileus.base.internal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A backup that holds some archives of another, while it is being written in `ID.thinning`. The
/// original is not changed, and one rename publishes the draft, so that a kill at any point leaves
/// a valid backup with those archives. The caller holds the folder's lock.
public record ThinnedDraft(StoredBackup original, Path directory) {
    private static final String SUFFIX = ".thinning";

    /// Writes the draft. Links the archives, or copies them where the file system has no hard
    /// links.
    ///
    /// @param files the [BackupItem#file] of each archive to keep
    public static ThinnedDraft write(StoredBackup backup, Set<String> files) throws IOException {
        var original = StoredBackup.read(backup.id(), backup.directory());
        if (!original.problems().isEmpty()) {
            throw new IOException(backup.id() + " has become unreadable");
        }
        var draft =
                new ThinnedDraft(original, backup.directory().resolveSibling(backup.id() + SUFFIX));
        var manifest = reduced(original.manifest().orElseThrow(), files);
        for (var item : manifest.items()) {
            draft.add(item);
        }
        BackupFolder.describe(draft.directory, manifest, original.definitions());
        return draft;
    }

    private static BackupManifest reduced(BackupManifest whole, Set<String> files) {
        ObjectNode tree = Json.mapper().valueToTree(whole);
        tree.remove("attachments");
        var items = tree.putArray("items");
        var omissions = tree.withArrayProperty("omissions");
        for (var item : whole.items()) {
            if (files.contains(item.file())) {
                items.add(Json.mapper().<JsonNode>valueToTree(item));
            } else {
                var removed = new BackupOmission(BackupOmission.Reason.THINNED, item.label(), "");
                omissions.add(Json.mapper().<JsonNode>valueToTree(removed));
            }
        }
        return Json.mapper().treeToValue(tree, BackupManifest.class);
    }

    private void add(BackupItem item) throws IOException {
        var file = directory.resolve(item.file());
        OwnerFiles.createFolder(DurableFiles.directory(file));
        try {
            Files.createLink(file, original.file(item).toRealPath());
        } catch (IOException | UnsupportedOperationException noLinks) {
            try (var output = OwnerFiles.open(file)) {
                Files.copy(original.file(item), output);
            }
            if (Files.mismatch(original.file(item), file) >= 0) {
                throw new IOException("The copy of " + item.file() + " differs", noLinks);
            }
        }
        OwnerFiles.sync(file);
    }

    /// Names the draft `ID-thinned`, or `ID-thinned-N` if that exists. Earlier releases ignore
    /// both.
    public void publish() throws IOException {
        var name = original.id() + BackupFolder.THINNED;
        var named = directory.resolveSibling(name);
        for (int number = 2; Files.exists(named, LinkOption.NOFOLLOW_LINKS); number++) {
            named = directory.resolveSibling(name + "-" + number);
        }
        DurableFiles.rename(directory, named);
        DurableFiles.syncName(named);
    }

    /// Deletes the drafts that were not published. Follows no links.
    public static void discardAll(BackupFolder folder) throws IOException {
        for (var entry : folder.entries()) {
            if (String.valueOf(entry.getFileName()).matches("\\d{8}T\\d{6}Z\\" + SUFFIX)) {
                try (var paths = Files.walk(entry)) {
                    for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(path);
                    }
                } catch (UncheckedIOException e) {
                    throw e.getCause();
                }
            }
        }
    }
}
