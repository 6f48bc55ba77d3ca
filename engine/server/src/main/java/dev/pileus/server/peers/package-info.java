/// Communication with other members: messages, forwarded requests, events, heartbeats and database
/// replication, all over the REST API port.
@NullMarked
package dev.pileus.server.peers;

import org.jspecify.annotations.NullMarked;
