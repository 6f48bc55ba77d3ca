package dev.pileus.model.planfile;

import dev.pileus.client.ClientException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.plan.Quorum;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.MemberRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.request.ScheduleRequest;
import dev.pileus.model.request.VolumeRequest;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the data needed to plan a request that comes from a file or the command line, such as the
/// volumes that a GUI view would already have loaded.
///
/// @param remote the cluster's name in the stock client; may be empty
public record PlanInputs(
        ClusterConnection connection, String remote, ConnectionBook book, Connector connector) {
    private static final Logger LOG = LoggerFactory.getLogger(PlanInputs.class);

    /// Returns the data that planning a change request needs besides the cluster state, such as the
    /// custom volumes or Ceph's check of a member's removal; blocks.
    ///
    /// @throws ClientException if the volumes that the request changes cannot be read
    public PlanningContext contextFor(ChangeRequest request, ClusterImage image) {
        return contextFor((Plannable) request, image);
    }

    /// Returns the same for a request of any kind.
    public PlanningContext contextFor(Plannable request, ClusterImage image) {
        var context =
                PlanningContext.of(remote)
                        .withImageSources(book.connections(), connector)
                        .withCertificateListener(now -> expect(image, now));
        var volumes = new PoolVolumes(connection.api(), image);
        if (request instanceof VolumeRequest
                || (request instanceof ScheduleRequest
                        && request.subject() instanceof Entity.Volume)) {
            return context.withVolumes(volumes.byPool());
        }
        if (request instanceof MemberRequest.Remove(var member) && Quorum.of(image).holds()) {
            context =
                    context.withCeph(
                            CephRemovalPlan.ask(
                                    connection.api(), connection.cephServices(), image, member));
            try {
                return context.withVolumes(volumes.byPool());
            } catch (ClientException unknown) {
                LOG.warn("The volumes are not known, of which the plan warns", unknown);
            }
        }
        return context;
    }

    /// Pins the certificate of a newly formed cluster in place of the server's.
    private void expect(ClusterImage before, String pem) {
        try {
            var chain = PemCertificates.parse(pem);
            connection.expect(Set.of(Fingerprint.of(chain.getFirst())));
            book.expect(
                    Fingerprint.parse(before.server().environment().certificateFingerprint()),
                    chain,
                    connection);
        } catch (CertificateException strange) {
            throw new IllegalStateException("The server presents no certificate", strange);
        } catch (IOException unsaved) {
            LOG.warn("The next connection will ask about the cluster certificate", unsaved);
        }
    }
}
