/// Takes a backup. `BackupPlan` is the entry point.
@NullMarked
package dev.pileus.model.backup.run;

import org.jspecify.annotations.NullMarked;
