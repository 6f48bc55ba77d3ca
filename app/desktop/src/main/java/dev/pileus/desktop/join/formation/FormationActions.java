package dev.pileus.desktop.join.formation;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.join.token.FormationRequest;
import dev.pileus.model.join.token.NewCluster;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;

/// Provides the action that forms a cluster, offered while the open server is standalone.
public final class FormationActions {
    private static final String PROJECT = "default";

    private final ClusterContext context;

    public FormationActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the action that turns a standalone server into a cluster, until the connection
    /// ends.
    public void offer() {
        context.offer(
                Action.of(
                                "cluster.form",
                                Phrase.of("formation.do"),
                                MaterialDesignG.GRAPH,
                                entity -> entity instanceof Entity.Console && standsAlone(),
                                _ -> begin())
                        .needs(Right.ADMINISTER));
    }

    private boolean standsAlone() {
        var image = context.image();
        return image.isRead() && !image.cluster().enabled();
    }

    private void begin() {
        context.start(
                "look at a server that stands alone",
                () -> present(context.server()),
                this::open,
                context::report);
    }

    private static FormationWorkflow.Present present(ServerApi server) {
        var pools = server.storagePools().list();
        var hasRoot =
                server.profiles().list(PROJECT).stream()
                        .filter(profile -> profile.name().equals("default"))
                        .flatMap(profile -> profile.devices().values().stream())
                        .anyMatch(device -> "/".equals(device.get("path")));
        return new FormationWorkflow.Present(
                server.server().get(),
                server.endpoints().getFirst(),
                !pools.isEmpty(),
                hasRoot ? Optional.empty() : pools.stream().map(StoragePool::name).findFirst(),
                server.networks().list(PROJECT).stream().anyMatch(network -> network.managed()));
    }

    private void open(FormationWorkflow.Present present) {
        context.<NewCluster>ask(
                done -> new FormationWorkflow(present, context.tasks(), done), this::propose);
    }

    private void propose(NewCluster wanted) {
        context.plans().propose(RequestReader.of(context).apply(new FormationRequest(wanted)));
    }
}
