/// Backups of a cluster in a local folder: their format, and taking, listing and verifying them.
@NullMarked
package dev.pileus.model.internal.backup.run;

import org.jspecify.annotations.NullMarked;
