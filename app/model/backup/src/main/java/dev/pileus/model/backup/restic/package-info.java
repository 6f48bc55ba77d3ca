/// Stores backups in a restic repository, through the installed program. Start with [ResticStore],
/// and with [Restic], which holds the program's commands.
@NullMarked
package dev.pileus.model.backup.restic;

import org.jspecify.annotations.NullMarked;
