package dev.pileus.model.change;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import java.time.Clock;

/// What a [Need] reads from: the cluster, and the saved connections to others.
///
/// @param remote the cluster's name in the stock client; may be empty
public record Sources(
        ClusterConnection connection,
        String remote,
        ConnectionBook book,
        Connector connector,
        Clock clock) {}
