package dev.pileus.model.backup.restic;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What this computer keeps about a repository, in its workspace. None of it is needed to restore.
record ResticNotes(Path workspace) {
    private static final Logger LOG = LoggerFactory.getLogger(ResticNotes.class);
    private static final int VERSION = 1;
    private static final JsonFormat<Listed> FORMAT =
            JsonFormat.ofRecord(VERSION, Listed.class, JsonFormat::compact);

    /// The content of `listing.json`.
    ///
    /// @param backups for each that is not marked as damaged, the [Snapshot#file] of its snapshots
    private record Listed(int version, Map<String, Set<String>> backups) {
        Listed {
            Objects.requireNonNull(backups, "backups");
        }
    }

    /// Returns the random ID of this workspace, whose lock covers the runs that carry it.
    String writer() throws IOException {
        var file = workspace.resolve("writer");
        if (Files.notExists(file)) {
            DurableFiles.write(file, UUID.randomUUID().toString(), "rw-------");
        }
        return LimitedInput.smallText(file).strip();
    }

    DraftJournal drafts() {
        return new DraftJournal(workspace.resolve("drafts.json"));
    }

    boolean isPruneDue() {
        return Files.exists(workspace.resolve("prune-due"));
    }

    void setPruneDue(boolean due) throws IOException {
        if (due) {
            OwnerFiles.createFolder(workspace);
            OwnerFiles.touch(workspace.resolve("prune-due"));
        } else {
            Files.deleteIfExists(workspace.resolve("prune-due"));
        }
    }

    void save(ResticListing listing) {
        var backups = new TreeMap<String, Set<String>>();
        for (var name : listing.names()) {
            listing.catalog(name)
                    .filter(one -> listing.marks(one).isEmpty())
                    .map(one -> listing.run(one.run()).stream().map(Snapshot::file))
                    .ifPresent(files -> backups.put(name, files.collect(Collectors.toSet())));
        }
        try {
            OwnerFiles.createFolder(workspace);
            listingFile().write(new Listed(VERSION, backups));
        } catch (IOException e) {
            LOG.warn("Cannot write to {}: {}", workspace, e.toString());
        }
    }

    /// Returns whether the last listing showed a backup with a snapshot of that file.
    boolean lists(String name, String file) {
        return listingFile()
                .readIfUsable()
                .map(listed -> listed.backups().get(name))
                .filter(files -> files.contains(file))
                .isPresent();
    }

    private JsonFile<Listed> listingFile() {
        return new JsonFile<>(workspace.resolve("listing.json"), FORMAT);
    }
}
