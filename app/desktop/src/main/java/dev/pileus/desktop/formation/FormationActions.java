package dev.pileus.desktop.formation;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.plan.Proposal;
import dev.pileus.desktop.wizards.connect.ConnectServices;
import dev.pileus.model.internal.rights.Right;
import dev.pileus.model.join.NewCluster;
import dev.pileus.model.request.ClusterRequest;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.Set;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;

/// Provides the action that forms a cluster, offered while the open server is standalone.
public final class FormationActions {
    private static final String PROJECT = "default";

    private final ClusterContext context;
    private final ConnectServices services;

    public FormationActions(ClusterContext context, ConnectServices services) {
        this.context = context;
        this.services = services;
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
        var before = context.image().server().environment().certificate();
        context.plans()
                .propose(
                        Proposal.of(new ClusterRequest.Form(wanted))
                                .with(planning ->
                                        planning.withCertificateListener(
                                                now -> expect(before, now))));
    }

    /// Pins the cluster certificate, which replaces the server's, in the open and the saved
    /// connections.
    private void expect(String before, String now) {
        try {
            var next = PemCertificates.parse(now);
            context.connection().expect(Set.of(Fingerprint.of(next.getFirst())));
            var old = Fingerprint.of(PemCertificates.parse(before).getFirst());
            services.expect(old, next, context.connection());
        } catch (CertificateException strange) {
            throw new IllegalStateException("The server presents no certificate", strange);
        } catch (IOException unsaved) {
            throw new UncheckedIOException(unsaved);
        }
    }
}
