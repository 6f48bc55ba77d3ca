package dev.pileus.command;

import dev.pileus.model.change.Sources;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.hosts.SavedHosts;

/// The cluster that a command has opened.
///
/// @param remote the cluster's remote name in the `incus` or `lxc` client; may be empty
/// @param connector opens other clusters
public record ConnectedCluster(
        ClusterConnection connection, String remote, Connector connector, ConnectionBook book)
        implements AutoCloseable {

    /// Returns the name under which the window shows the cluster.
    public String name() {
        return ConnectionNames.obvious(connection);
    }

    Sources sources(Invocation invocation) {
        return new Sources(connection, remote, book, connector, invocation.clock());
    }

    SavedHosts hosts(Invocation invocation) {
        return new SavedHosts(connection, invocation.directory());
    }

    @Override
    public void close() {
        connection.close();
    }
}
