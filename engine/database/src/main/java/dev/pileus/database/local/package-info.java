/// The database of one member: a migrated SQLite file that is not replicated.
@NullMarked
package dev.pileus.database.local;

import org.jspecify.annotations.NullMarked;
