package dev.pileus.model.health.checks;

import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.job.ScheduleStates;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Stream;

/// Warns of an old, failed or incomplete backup, and of a schedule that does not run. Notes a
/// cluster without a schedule on this computer, and what was last read while running.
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
            report(
                    run,
                    Severity.WARNING,
                    "replaced",
                    Phrase.of("backupjob.health.replaced"),
                    Phrase.of("backupjob.health.replaced.evidence"),
                    "backupjob.health.setUp");
        }
        var schedules = known.map(BackupStatus::schedules).orElse(List.of());
        for (var status : schedules) {
            var findings = new Findings(run, status.setup().orElseThrow(), schedules.size() > 1);
            if (!findings.setup().isTest()) {
                checkAge(findings, status);
            }
            checkRuns(findings, status);
            checkSchedule(findings, status);
        }
        known.ifPresent(status -> checkConsistency(run, status));
        if (known.isEmpty()) {
            run.doesNotApply(Phrase.of("backupjob.health.unread"));
        } else if (schedules.isEmpty()
                && known.get().fault().isEmpty()
                && !known.get().replaced()) {
            checkUnscheduled(run, known.get());
        }
    }

    /// Notes that nothing backs the instances up. That is no warning, since another computer or
    /// program may do it.
    private static void checkUnscheduled(CheckRun run, BackupStatus status) {
        if (run.image().instances().isEmpty()) {
            run.doesNotApply(Phrase.of("health.exempt.noInstances"));
            return;
        }
        report(
                run,
                Severity.NOTE,
                "unscheduled",
                status.lastBackup()
                        .map(last ->
                                Phrase.of(
                                        "health.unscheduled",
                                        BackupStatus.age(last.startedAt(), run.now())))
                        .orElse(Phrase.of("health.unsaved")),
                Phrase.of("health.unsaved.evidence"),
                "health.unsaved.advice");
    }

    /// Reports the findings of one schedule, with its name if there are several.
    private record Findings(CheckRun run, BackupSetup setup, boolean named) {
        void warn(String subject, Phrase headline, Phrase evidence, String advice) {
            add(Severity.WARNING, subject, headline, evidence, advice);
        }

        void add(
                Severity severity,
                String subject,
                Phrase headline,
                Phrase evidence,
                String advice) {
            report(
                    run,
                    severity,
                    setup.name().equals(BackupSetup.DEFAULT)
                            ? subject
                            : setup.name() + "/" + subject,
                    named ? Phrase.of("backupjob.health.named", headline, setup.name()) : headline,
                    evidence,
                    advice);
        }
    }

    private static void checkConsistency(CheckRun run, BackupStatus status) {
        var live =
                Stream.concat(Stream.of(status), status.further().stream())
                        .flatMap(one -> one.inventory().readWhileRunning().stream())
                        .distinct()
                        .toList();
        if (!live.isEmpty()) {
            report(
                    run,
                    Severity.NOTE,
                    "running",
                    Phrase.of("backupjob.health.running", DataIdentity.names(live)),
                    Phrase.of("backupjob.health.running.evidence"),
                    "backupjob.health.running.advice");
        }
    }

    private static void checkAge(Findings findings, BackupStatus status) {
        var setup = findings.setup();
        var now = findings.run().now();
        var last = status.lastBackup().map(RecordedRun::startedAt);
        if (status.inventory().unanswered().contains(setup.folder())) {
            findings.warn(
                    "folder",
                    Phrase.of("backupjob.health.folder", setup.folder()),
                    Phrase.of("backupjob.health.folder.evidence"),
                    "backupjob.health.mount");
        } else if (last.isEmpty()) {
            findings.warn(
                    "none",
                    Phrase.of("backupjob.health.none"),
                    Phrase.of("backupjob.health.none.evidence", setup.folder()),
                    "backupjob.health.run");
        } else if (status.isOld(last.get(), now)) {
            findings.warn(
                    "old",
                    Phrase.of("backupjob.health.old", BackupStatus.age(last.get(), now)),
                    Phrase.of("backupjob.health.due", setup.schedule().words()),
                    "backupjob.health.run");
        }
    }

    private static void checkRuns(Findings findings, BackupStatus status) {
        var setup = findings.setup();
        status.failure()
                .ifPresent(failed -> {
                    var subject =
                            switch (failed.result()) {
                                case COMPLETE -> "retention";
                                case INCOMPLETE -> "incomplete";
                                case RUNNING, FAILED, KILLED -> "failed";
                            };
                    findings.warn(
                            subject,
                            Phrase.of(
                                    "backupjob.health." + (setup.isTest() ? "test" : subject),
                                    new Phrase.FullMoment(failed.startedAt())),
                            failed.reason(),
                            failed.scheduled() ? "backupjob.health.job" : "backupjob.health.run");
                });
    }

    private static void checkSchedule(Findings findings, BackupStatus status) {
        var setup = findings.setup();
        var now = findings.run().now();
        var since =
                status.lastScheduled()
                        .map(RecordedRun::startedAt)
                        .filter(status.setUpAt()::isBefore)
                        .orElse(status.setUpAt());
        boolean overdue = since.plus(setup.maximumAge()).isBefore(now);
        if (ScheduleStates.of(findings.run().image()).isOff(setup)) {
            // An earlier version of the job, or another scheduler such as cron, may still start the
            // runs.
            boolean hasRecentRun = !overdue && since.isAfter(status.setUpAt());
            findings.add(
                    hasRecentRun ? Severity.NOTE : Severity.WARNING,
                    "schedule",
                    Phrase.of(
                            setup.isTest() ? "backupjob.health.off.test" : "backupjob.health.off"),
                    Phrase.of("backupjob.health.off.evidence"),
                    "backupjob.health.enable");
        } else if (overdue) {
            findings.warn(
                    "schedule",
                    Phrase.of(
                            setup.isTest()
                                    ? "backupjob.health.schedule.test"
                                    : "backupjob.health.schedule",
                            new Phrase.FullMoment(since)),
                    Phrase.of("backupjob.health.due", setup.schedule().words()),
                    "backupjob.health.enable");
        }
    }

    private static void report(
            CheckRun run,
            Severity severity,
            String subject,
            Phrase headline,
            Phrase evidence,
            String advice) {
        run.found(
                severity,
                subject,
                headline,
                evidence,
                new Remedy(
                        Phrase.of(advice),
                        Phrase.of("backupjob.health.open"),
                        new Remedy.Step.Open(Remedy.Page.BACKUPS)));
    }
}
