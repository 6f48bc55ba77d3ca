/// Turns the location that a user has typed into a store of backups. [BackupStores] chooses between
/// a folder and a restic repository.
@NullMarked
package dev.pileus.model.backup.location;

import org.jspecify.annotations.NullMarked;
