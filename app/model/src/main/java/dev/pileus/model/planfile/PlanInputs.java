package dev.pileus.model.planfile;

import dev.pileus.client.ClientException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.internal.planning.Sources;
import dev.pileus.model.internal.wiring.Contexts;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import java.time.Clock;
import java.time.ZoneId;

/// Reads the data needed to plan a request that comes from a file or the command line, such as the
/// volumes that a GUI view would already have loaded.
///
/// @param remote the cluster's name in the stock client; may be empty
public record PlanInputs(
        ClusterConnection connection, String remote, ConnectionBook book, Connector connector) {
    /// Returns the data that planning a change request needs besides the cluster state, such as the
    /// custom volumes or Ceph's check of a member's removal; blocks.
    ///
    /// @throws ClientException if the volumes that the request changes cannot be read
    public PlanningContext contextFor(ChangeRequest request, ClusterImage image) {
        return contextFor((Plannable) request, image);
    }

    /// Returns the same for a request of any kind.
    public PlanningContext contextFor(Plannable request, ClusterImage image) {
        var sources =
                new Sources(
                        connection, remote, book, connector, Clock.system(ZoneId.systemDefault()));
        return Contexts.of(Contexts.read(request, sources, image));
    }
}
