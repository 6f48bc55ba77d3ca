package dev.pileus.model.cluster;

import java.time.Instant;

/// How the console is connected to a cluster.
public sealed interface Link {
    /// The console has not read anything from the cluster yet.
    record Connecting() implements Link {}

    /// The console is connected, and can read the member list.
    ///
    /// @param endpoint the address of the responding member, for display
    /// @param live whether events arrive; without them changes are seen at the next poll only
    record Connected(String endpoint, boolean live) implements Link {}

    /// The member list cannot be read; the cached cluster state keeps its last known values.
    record Interrupted(Trouble trouble, Instant since) implements Link {}
}
