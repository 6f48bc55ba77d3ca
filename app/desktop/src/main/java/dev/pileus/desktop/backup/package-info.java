/// Shows the Backups view, and the forms that set up, take, verify, test, prune and restore
/// backups. Start with [BackupsView] and [BackupActions].
@NullMarked
package dev.pileus.desktop.backup;

import org.jspecify.annotations.NullMarked;
