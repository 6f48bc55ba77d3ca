/// Keeps the results of backup tests, and tells retention, lists and restores what each archive is
/// known to be good for. Start with [BackupWorth], and with [ProofResults], which stores the
/// results.
@NullMarked
package dev.pileus.model.backup.worth;

import org.jspecify.annotations.NullMarked;
