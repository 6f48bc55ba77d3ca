package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What this computer knows about the backups of a cluster. Travels with a `ClusterImage` as an
/// observation.
///
/// @param setup the first schedule of backups, which the methods refer to
/// @param runs newest first
/// @param replaced whether the connection has a set-up for a cluster that it no longer leads to
/// @param fault why the journal cannot be read
/// @param further the same for each other schedule
public record BackupStatus(
        Optional<BackupSetup> setup,
        Instant setUpAt,
        List<RecordedRun> runs,
        BackupCoverage inventory,
        boolean replaced,
        Optional<Phrase> fault,
        List<BackupStatus> further) {
    public BackupStatus {
        runs = List.copyOf(runs);
        further = List.copyOf(further);
    }

    static BackupStatus unknown(Phrase reason) {
        return new BackupStatus(
                Optional.empty(),
                Instant.EPOCH,
                List.of(),
                BackupCoverage.EMPTY,
                false,
                Optional.of(reason),
                List.of());
    }

    public static Optional<BackupStatus> of(ClusterImage image) {
        return image.observations().get(BackupStatus.class);
    }

    /// Returns the image with the status of its cluster. Blocks.
    public static ClusterImage inform(
            ClusterImage image, Path configuration, ClusterConnection connection) {
        return image.withObservation(
                new BackupJournals(configuration).of(connection, image).status());
    }

    /// Returns one status for each schedule, each with its set-up.
    public List<BackupStatus> schedules() {
        return Stream.concat(Stream.of(this), further.stream())
                .filter(one -> one.setup.isPresent())
                .toList();
    }

    /// Returns the newest complete backup of everything that is set up (without a set-up, of the
    /// whole cluster) that is still in its folder, and not known to be damaged.
    public Optional<RecordedRun> lastBackup() {
        return inventory.last();
    }

    /// Returns the newest scheduled run of this set-up, whether or not it has ended.
    public Optional<RecordedRun> lastScheduled() {
        return runs.stream().filter(this::isOfSchedule).findFirst();
    }

    /// Returns the run whose failure still stands: the last scheduled one, which no run by hand
    /// makes up for, or else the last one of everything that is set up.
    public Optional<RecordedRun> failure() {
        var ended =
                runs.stream().filter(run -> run.result() != RecordedRun.Result.RUNNING).toList();
        return Stream.concat(
                        ended.stream().filter(this::isOfSchedule).limit(1),
                        ended.stream().filter(this::isComparable).limit(1))
                .filter(run ->
                        run.result() != RecordedRun.Result.COMPLETE || !run.problem().isEmpty())
                .findFirst();
    }

    /// Returns whether a backup is older than the set-up allows, or dated in the future.
    public boolean isOld(Instant startedAt, Instant now) {
        return StoredBackup.isFuture(startedAt, now)
                || setup.filter(one -> startedAt.plus(one.maximumAge()).isBefore(now)).isPresent();
    }

    /// Returns a text such as "3 h ago".
    public static Phrase age(Instant startedAt, Instant now) {
        var age = Duration.between(startedAt, now).truncatedTo(ChronoUnit.MINUTES);
        if (StoredBackup.isFuture(startedAt, now)) {
            return Phrase.of("backupjob.age.future");
        }
        return age.toMinutes() < 2
                ? Phrase.of("backupjob.age.now")
                : Phrase.of("backupjob.age", age);
    }

    private boolean isOfSchedule(RecordedRun run) {
        return setup.filter(run::isOf).isPresent();
    }

    private boolean isComparable(RecordedRun run) {
        if (run.scheduled()) {
            return isOfSchedule(run);
        }
        return setup.map(one -> !one.isTest() && run.covers(one.scope()))
                .orElse(run.scope().isEverything());
    }
}
