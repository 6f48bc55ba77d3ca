/// Tests backups by restoring and starting their instances in a scratch project. Start with the
/// request [BackupProof], and with [Isolation], which decides what a restored instance may have.
@NullMarked
package dev.pileus.model.backup.proof;

import org.jspecify.annotations.NullMarked;
