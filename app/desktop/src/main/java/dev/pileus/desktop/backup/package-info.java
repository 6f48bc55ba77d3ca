/// The Backups view: setting up, taking, verifying, pruning and restoring backups.
@NullMarked
package dev.pileus.desktop.backup;

import org.jspecify.annotations.NullMarked;
