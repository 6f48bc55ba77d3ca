/// Stores the settings of connections, and opens them: resolves the address, follows the route,
/// verifies the server's certificate and gains its trust. Start with [Connector], which opens a
/// [ClusterConnection], and [ConnectionBook], which keeps the saved ones.
@NullMarked
package dev.pileus.model.connections;

import org.jspecify.annotations.NullMarked;
