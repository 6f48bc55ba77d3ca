/// Keeps what this computer knows about the backups of a cluster: their set-up, their schedule in
/// the operating system, and the outcome of each run. Start with [BackupJob], and then read
/// [BackupJournal] for the records and [SystemScheduler] for the schedules.
@NullMarked
package dev.pileus.model.backup.job;

import org.jspecify.annotations.NullMarked;
