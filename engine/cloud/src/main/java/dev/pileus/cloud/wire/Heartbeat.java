package dev.pileus.cloud.wire;

import java.time.Duration;

/// The heartbeat settings with which a connection detects a dead peer. Silent intervals are counted
/// instead of elapsed time, so that a stall of this process does not look like silence of the peer.
///
/// @param interval after which an idle side sends an empty frame
/// @param misses the silent intervals in a row after which the connection is closed
record Heartbeat(Duration interval, int misses) {
    static final Heartbeat DEFAULT = new Heartbeat(Duration.ofSeconds(5), 8);
}
