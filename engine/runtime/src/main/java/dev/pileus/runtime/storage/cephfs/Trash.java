package dev.pileus.runtime.storage.cephfs;

import dev.pileus.api.ApiException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the directories of volumes atomically: each is renamed first, so that an interrupted
/// deletion leaves no part of a volume under its name. Members may do so concurrently.
///
/// @param parent the directory that holds the volumes
record Trash(RemoteFiles files, Path parent) {
    private static final Logger LOG = LoggerFactory.getLogger(Trash.class);
    private static final String PREFIX = ".deleted-";

    /// Returns whether a directory was renamed for deletion. No volume matches, since names with a
    /// project prefix contain an underscore.
    static boolean holds(Path folder) {
        var name = String.valueOf(folder.getFileName());
        return name.startsWith(PREFIX) && !name.contains("_");
    }

    /// Deletes a directory with its snapshots. After a failure, [#empty] deletes the rest.
    void delete(Path folder) {
        var renamed = parent.resolve(PREFIX + UUID.randomUUID());
        files.run("mv", "--no-target-directory", folder, renamed);
        files.run("sync", parent);
        remove(renamed);
    }

    /// Completes the deletions that have failed or were interrupted on any member.
    void empty() {
        files.list(List.of(parent)).stream().filter(Trash::holds).forEach(this::remove);
    }

    /// Removes a renamed directory. A failure is only logged, since the rest blocks no name.
    private void remove(Path folder) {
        try {
            // Deletes the CephFS snapshots of every subdirectory first: a container can create one
            // in any directory, which then cannot be removed.
            files.snapshots(files.directories(folder))
                    .forEach(snapshot -> files.run("rmdir", snapshot));
            files.runLong("rm", "--recursive", "--force", "--one-file-system", folder);
        } catch (ApiException e) {
            LOG.warn("Cannot delete {} yet: {}", folder, e.text());
        }
    }
}
