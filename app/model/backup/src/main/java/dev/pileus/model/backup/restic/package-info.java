/// Backups in a restic repository, through the installed program.
@NullMarked
package dev.pileus.model.backup.restic;

import org.jspecify.annotations.NullMarked;
