/// The Backups view: setting up, taking, verifying, pruning and restoring backups.
@NullMarked
package dev.pileus.desktop.backup.internal;

import org.jspecify.annotations.NullMarked;
