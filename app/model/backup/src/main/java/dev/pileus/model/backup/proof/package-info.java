/// Tests backups by restoring and starting their instances in a scratch project. `BackupProof` is
/// the entry point, and `Isolation` decides what a restored instance may have.
@NullMarked
package dev.pileus.model.backup.proof;

import org.jspecify.annotations.NullMarked;
