package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.domain.members.JoinService;
import dev.pileus.domain.members.JoinService.JoinRequest;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.HeartbeatDocument.HolderDocument;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import java.util.List;
import java.util.UUID;

/// Serves `/internal/join`, the cluster's side of a join. The caller must already be trusted as a
/// member, by token or password.
public final class JoinRoutes implements Routes {
    private static final String JOIN = "/internal/join";

    private final ClusterPeers peers;
    private final JoinService joins;

    public JoinRoutes(ClusterPeers peers, JoinService joins) {
        this.peers = peers;
        this.joins = joins;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.post(JOIN, Access.MEMBER, this::reserve)
                .delete(JOIN + "/{name}", Access.MEMBER, this::undo);
    }

    private ApiResponse reserve(Request request) {
        var wanted = request.document(JoinRequest.class);
        var place = joins.reserve(wanted, fingerprint(request));
        var presented = IdentityPem.of(peers.presented());
        return ApiResponse.of(
                new JoinDocument(
                        place.id(),
                        peers.database().current().group(),
                        peers.book().holders().stream().map(HolderDocument::of).toList(),
                        presented.certificate(),
                        presented.key()));
    }

    private ApiResponse undo(Request request) {
        joins.undo(request.parameter("name"), fingerprint(request));
        return ApiResponse.done();
    }

    private static String fingerprint(Request request) {
        return request.certificate()
                .map(certificate -> Fingerprint.of(certificate).hex())
                .orElseThrow(() -> new ApiException(403, "not authorized"));
    }

    /// The response to a successful reservation.
    ///
    /// @param id the joining server's member id
    /// @param group the id of the cluster's database
    /// @param database the voters and stand-bys
    /// @param certificate the cluster certificate in PEM
    /// @param key its private key in PEM; never log it
    record JoinDocument(
            long id, UUID group, List<HolderDocument> database, String certificate, String key) {
        JoinDocument {
            database = List.copyOf(database);
        }

        @Override
        public String toString() {
            return "JoinDocument[" + id + "]";
        }
    }
}
