package dev.pileus.model.health;

import dev.pileus.model.backupjob.internal.BackupSetup;
import dev.pileus.model.backupjob.internal.BackupStatus;
import dev.pileus.model.backupjob.internal.RecordedRun;
import dev.pileus.model.text.Phrase;

/// Warns of an old, failed or incomplete backup, and of a schedule that does not run, once backups
/// are set up on this computer.
final class BackupsCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        // A warning would outrank "unknown" in the verdict of a cluster that cannot be read.
        if (!run.has()) {
            return;
        }
        var known = BackupStatus.of(run.image());
        known.flatMap(BackupStatus::fault).ifPresent(run::couldNotCheck);
        if (known.filter(BackupStatus::replaced).isPresent()) {
            warn(
                    run,
                    "replaced",
                    Phrase.of("backupjob.health.replaced"),
                    Phrase.of("backupjob.health.replaced.evidence"),
                    "backupjob.health.setUp");
        }
        var setup = known.flatMap(BackupStatus::setup);
        if (setup.isPresent()) {
            checkAge(run, known.orElseThrow(), setup.get());
            checkRuns(run, known.orElseThrow(), setup.get());
        } else {
            run.doesNotApply(
                    Phrase.of(
                            known.isPresent() ? "backupjob.notSetUp" : "backupjob.health.unread"));
        }
    }

    private static void checkAge(CheckRun run, BackupStatus status, BackupSetup setup) {
        var last = status.lastBackup().map(RecordedRun::startedAt);
        if (status.inventory().unanswered().contains(setup.folder())) {
            warn(
                    run,
                    "folder",
                    Phrase.of("backupjob.health.folder", setup.folder()),
                    Phrase.of("backupjob.health.folder.evidence"),
                    "backupjob.health.mount");
        } else if (last.isEmpty()) {
            warn(
                    run,
                    "none",
                    Phrase.of("backupjob.health.none"),
                    Phrase.of("backupjob.health.none.evidence", setup.folder()),
                    "backupjob.health.run");
        } else if (status.isOld(last.get(), run.now())) {
            warn(
                    run,
                    "old",
                    Phrase.of("backupjob.health.old", BackupStatus.age(last.get(), run.now())),
                    Phrase.of("backupjob.health.due", setup.schedule().words()),
                    "backupjob.health.run");
        }
    }

    private static void checkRuns(CheckRun run, BackupStatus status, BackupSetup setup) {
        status.failure()
                .ifPresent(failed -> {
                    var subject =
                            switch (failed.result()) {
                                case COMPLETE -> "retention";
                                case INCOMPLETE -> "incomplete";
                                case RUNNING, FAILED, KILLED -> "failed";
                            };
                    warn(
                            run,
                            subject,
                            Phrase.of(
                                    "backupjob.health." + subject,
                                    new Phrase.FullMoment(failed.startedAt())),
                            failed.reason(),
                            failed.scheduled() ? "backupjob.health.job" : "backupjob.health.run");
                });
        var since =
                status.lastScheduled()
                        .map(RecordedRun::startedAt)
                        .filter(status.setUpAt()::isBefore)
                        .orElse(status.setUpAt());
        if (since.plus(setup.maximumAge()).isBefore(run.now())) {
            warn(
                    run,
                    "schedule",
                    Phrase.of("backupjob.health.schedule", new Phrase.FullMoment(since)),
                    Phrase.of("backupjob.health.due", setup.schedule().words()),
                    "backupjob.health.enable");
        }
    }

    /// The released pages lack the view of backups, which the window opens for this check's code.
    private static void warn(
            CheckRun run, String subject, Phrase headline, Phrase evidence, String advice) {
        run.found(
                Severity.WARNING,
                subject,
                headline,
                evidence,
                new Remedy(
                        Phrase.of(advice),
                        Phrase.of("backupjob.health.open"),
                        new Remedy.Step.Open(Remedy.Page.MAP)));
    }
}
