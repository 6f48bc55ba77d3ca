/// File operations that survive a power loss.
@NullMarked
package dev.pileus.database.raft.disk;

import org.jspecify.annotations.NullMarked;
