package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerClient;
import dev.pileus.domain.members.ClusterChange;
import dev.pileus.domain.members.JoinService.JoinRequest;
import dev.pileus.server.cluster.JoinRoutes.JoinDocument;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerTrust;
import java.security.cert.CertificateException;
import java.util.List;

/// A client for the cluster that this server is joining, connected to the member named in the join
/// request. Errors use the texts in section 8.3 of `app/docs/contract.md`.
final class TargetCluster implements AutoCloseable {
    private final ClusterChange.Join join;
    private final ServerClient client;

    private TargetCluster(ClusterChange.Join join, ServerClient client) {
        this.join = join;
        this.client = client;
    }

    static TargetCluster of(ClusterChange.Join join, ClientIdentity own) {
        try {
            var certificate = PemCertificates.parse(join.certificate()).getFirst();
            var settings =
                    ClientSettings.https(
                            List.of(Endpoint.parse(join.target())),
                            ServerTrust.pinned(Fingerprint.of(certificate)),
                            own);
            return new TargetCluster(join, ServerClient.open(settings));
        } catch (CertificateException e) {
            throw unreachable(join, "Invalid remote certificate");
        } catch (IllegalArgumentException e) {
            throw unreachable(join, String.valueOf(e.getMessage()));
        }
    }

    /// Adds this server's certificate to the cluster's trust store by token or password, unless it
    /// is already trusted; 403 if it is not and there is no secret.
    void trust() {
        try {
            if (client.server().get().isTrusted()) {
                return;
            }
            if (join.secret().isEmpty()) {
                throw new ApiException(
                        403,
                        "Failed to update cluster trust: Failed getting existing certificate: not authorized");
            }
            client.certificates().addMember(join.name(), join.address().text(), join.secret());
        } catch (ClientException e) {
            throw refused(
                    e, "Failed to setup cluster trust: Failed to add server cert to cluster: ");
        }
    }

    /// Reserves a pending membership.
    JoinDocument reserve(JoinRequest request) {
        try {
            return client.internal().post(request, JoinDocument.class, "join");
        } catch (ClientException e) {
            throw refused(e, "");
        }
    }

    /// Removes this server's pending membership and its trusted certificate from the target
    /// cluster, if they exist.
    void giveUp() {
        client.internal().delete("join", join.name());
    }

    private ApiException refused(ClientException problem, String prefix) {
        return switch (problem.failure()) {
            case Failure.Refused(var status, var text) -> new ApiException(status, prefix + text);
            case Failure.OperationFailed(var text) -> new ApiException(500, prefix + text);
            case Failure.NotTrusted(var text) -> new ApiException(403, prefix + text);
            default -> unreachable(join, String.valueOf(problem.getMessage()));
        };
    }

    private static ApiException unreachable(ClusterChange.Join join, String why) {
        return new ApiException(
                500,
                "Failed to setup cluster trust: Failed to connect to target cluster node \"%s\": %s"
                        .formatted(join.target(), why));
    }

    @Override
    public void close() {
        client.close();
    }
}
