/// Restores instances, volumes, definitions and settings from backups, also into another cluster.
/// Start with [RestoreRequest] and [RestorePlanner]. Copies between clusters share its checks of
/// the target and its [ArchiveImport].
@NullMarked
package dev.pileus.model.backup.restore;

import org.jspecify.annotations.NullMarked;
