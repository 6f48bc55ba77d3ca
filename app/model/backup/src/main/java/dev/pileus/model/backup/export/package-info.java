/// Exports a single instance or custom volume to a file on this computer, outside any store of
/// backups. Start with [ExportRequest], whose plan is [ExportPlan].
@NullMarked
package dev.pileus.model.backup.export;

import org.jspecify.annotations.NullMarked;
