package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Supplier;

/// Compares a folder with the backups that a journal has recorded for it. If it holds none of them,
/// it is most likely the mount point of a disk that is not mounted.
record FolderHistory(BackupJournal journal, BackupStore store, Supplier<BackupListing> listing) {
    FolderHistory(BackupJournal journal, BackupStore store) {
        this(journal, store, () -> BackupListing.of(store));
    }

    boolean isLost() {
        return !lost().isEmpty();
    }

    /// Fails if the folder has lost all backups that were written to it.
    void requireBackups() {
        var lost = lost();
        if (!lost.isEmpty()) {
            throw new FailedException(
                    Phrase.of("backupjob.folder.lost", store.location(), lost.getFirst().backup()));
        }
    }

    void forgetLost() {
        var lost = lost();
        if (!lost.isEmpty()) {
            journal.change(content ->
                    content.withRuns(
                            content.runs().stream()
                                    .map(run -> lost.contains(run) ? run.withoutBackup() : run)
                                    .toList()));
        }
    }

    /// Returns the runs that wrote to the folder, newest first, if nothing of them is left.
    private List<RecordedRun> lost() {
        try {
            var written =
                    journal.file().read().stream()
                            .flatMap(content -> content.runs().stream())
                            .filter(run ->
                                    run.folder().equals(store.location())
                                            && !run.backup().isEmpty())
                            .toList();
            return written.isEmpty() || holdsAnyOf(written) ? List.of() : written;
        } catch (FailedException unreadable) {
            // The run reports an unreadable journal or folder itself.
            return List.of();
        }
    }

    /// Also accepts a later backup of the cluster, since another computer's retention may have
    /// deleted the recorded ones.
    private boolean holdsAnyOf(List<RecordedRun> written) {
        var ids = written.stream().map(run -> BackupNames.idOf(run.backup())).toList();
        var owners = new BackupOwners(journal);
        var stored = listing.get();
        return stored.names().stream().map(BackupNames::idOf).anyMatch(ids::contains)
                || stored.stream()
                        .anyMatch(one ->
                                one.id().compareTo(ids.getFirst()) > 0
                                        && owners.of(one).equals(journal.id()));
    }
}
