/// Migrates a database to the schema version that this program supports. The migration scripts
/// belong to the modules that own the tables.
@NullMarked
package dev.pileus.database.migration;

import org.jspecify.annotations.NullMarked;
