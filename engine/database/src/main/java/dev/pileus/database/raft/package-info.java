/// The database of a cluster: SQLite on several members, replicated by Raft (Apache Ratis). See
/// `DESIGN.md` in this module.
@NullMarked
package dev.pileus.database.raft;

import org.jspecify.annotations.NullMarked;
