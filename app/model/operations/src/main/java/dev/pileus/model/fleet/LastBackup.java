package dev.pileus.model.fleet;

import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/// A cluster's newest complete backup, as far as this computer has recorded it.
///
/// @param startedAt empty if there is none
/// @param narrowed whether it was limited to some projects or names
public record LastBackup(Optional<Instant> startedAt, boolean narrowed) {

    /// Returns empty if it is not known whether there is a backup.
    static Optional<LastBackup> of(BackupStatus status) {
        var last = status.lastBackup();
        if (last.isEmpty()
                && (status.fault().isPresent() || !status.inventory().unanswered().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                new LastBackup(
                        last.map(RecordedRun::startedAt),
                        last.filter(run -> !run.scope().isEverything()).isPresent()));
    }

    Phrase words(Instant now) {
        return startedAt
                .map(start -> BackupStatus.age(start, now))
                .map(age -> narrowed ? Phrase.of("fleet.backup.narrowed", age) : age)
                .orElse(Phrase.of("fleet.backup.none"));
    }
}
