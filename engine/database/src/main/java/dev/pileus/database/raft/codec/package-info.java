/// Compact binary encodings of log entries, outcomes, queries and results, versioned by the first
/// byte. Input is validated: anything unexpected throws [dev.pileus.database.DatabaseException].
@NullMarked
package dev.pileus.database.raft.codec;

import org.jspecify.annotations.NullMarked;
