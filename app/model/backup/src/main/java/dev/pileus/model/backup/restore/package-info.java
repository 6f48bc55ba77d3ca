/// Restores backups. `RestoreRequest` is the entry point; `TargetCheck` and `ArchiveImport` also
/// serve copies between clusters.
@NullMarked
package dev.pileus.model.backup.restore;

import org.jspecify.annotations.NullMarked;
