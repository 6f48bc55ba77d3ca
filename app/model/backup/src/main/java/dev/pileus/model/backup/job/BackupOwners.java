package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import java.util.HashMap;
import java.util.Map;

/// Tells which backups are of one cluster. Those that no single journal claims belong together only
/// if certificate and connection name are equal: splitting a series deletes less, never more.
public final class BackupOwners {
    private final Map<String, JournalCluster> clusters = new HashMap<>();

    /// Reads the journals; blocks.
    public BackupOwners(BackupJournals journals) {
        journals.all(_ -> {}).forEach(journal -> clusters.put(journal.id(), journal.cluster()));
    }

    /// Also knows an open cluster as it is now.
    BackupOwners(BackupJournal open) {
        this(open.journals());
        clusters.merge(open.id(), open.cluster(), JournalCluster::updatedBy);
    }

    /// Returns the key of a backup's cluster; an empty one if it has no readable manifest.
    public String of(StoredBackup backup) {
        return backup.manifest().map(manifest -> of(manifest.cluster())).orElse("");
    }

    private String of(BackupManifest.Source source) {
        var ids =
                clusters.entrySet().stream()
                        .filter(one -> one.getValue().isSourceOf(source))
                        .map(Map.Entry::getKey)
                        .toList();
        return ids.size() == 1 ? ids.getFirst() : source.certificate() + " " + source.name();
    }
}
