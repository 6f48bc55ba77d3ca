/// Backups in a restic repository, through the installed program.
@NullMarked
package dev.pileus.model.internal.backup.restic;

import org.jspecify.annotations.NullMarked;
