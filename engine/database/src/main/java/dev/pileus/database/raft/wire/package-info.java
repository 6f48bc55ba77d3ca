/// Calls between members over duplex streams: framing, and multiplexing of concurrent calls on one
/// stream. Contains no Raft logic.
@NullMarked
package dev.pileus.database.raft.wire;

import org.jspecify.annotations.NullMarked;
