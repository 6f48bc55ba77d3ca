/// Holds what the console and the engine both know about backup archives. [BackupMetadata] converts
/// the description that newer versions of LXD write to the format that every server reads.
@NullMarked
package dev.pileus.api.backups;

import org.jspecify.annotations.NullMarked;
