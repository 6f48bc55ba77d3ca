/// Turns the location that a user has typed into a store of backups.
@NullMarked
package dev.pileus.model.backup.location;

import org.jspecify.annotations.NullMarked;
