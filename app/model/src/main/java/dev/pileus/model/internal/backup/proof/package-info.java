/// Tests backups by restoring and starting their instances in a scratch project. `BackupProof` is
/// the entry point, `Isolation` decides what a restored instance may have, and `ProofResults`
/// stores the verdicts.
@NullMarked
package dev.pileus.model.internal.backup.proof;

import org.jspecify.annotations.NullMarked;
