/// Backups in a local folder: their format, and listing and verifying them.
@NullMarked
package dev.pileus.model.internal.backup.store;

import org.jspecify.annotations.NullMarked;
