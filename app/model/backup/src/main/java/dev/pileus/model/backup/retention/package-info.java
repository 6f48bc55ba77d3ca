/// Decides which backups to keep, and deletes the others.
@NullMarked
package dev.pileus.model.backup.retention;

import org.jspecify.annotations.NullMarked;
