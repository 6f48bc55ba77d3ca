package dev.pileus.model.change;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedHosts;
import java.time.Clock;

/// What a [Need] reads from: the cluster, and the saved connections to others.
///
/// @param remote the cluster's name in the stock client; may be empty
public record Sources(
        ClusterConnection connection,
        String remote,
        ConnectionBook book,
        Connector connector,
        Clock clock) {
    /// Reads how the hosts of the cluster are reached.
    public HostSettings hostSettings() {
        return new SavedHosts(connection, book.directory()).settings();
    }
}
