/// Defines the format of backups and the interface of their stores, and implements the store in a
/// local folder. Start with [BackupManifest], [BackupStore] and [BackupFolder].
@NullMarked
package dev.pileus.model.backup.store;

import org.jspecify.annotations.NullMarked;
