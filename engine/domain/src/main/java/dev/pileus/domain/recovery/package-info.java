/// Keeps a record beside each instance's files, and rebuilds the database's rows from the pools.
@NullMarked
package dev.pileus.domain.recovery;

import org.jspecify.annotations.NullMarked;
