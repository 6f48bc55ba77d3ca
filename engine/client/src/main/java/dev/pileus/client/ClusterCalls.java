package dev.pileus.client;

import dev.pileus.api.Cluster;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Product;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `/1.0/cluster`: cluster status, bootstrap, join and the cluster certificate.
public final class ClusterCalls {
    private static final String PASSWORD = "cluster_password";
    private static final String TOKEN_EXTENSION = "explicit_trust_token";

    private final Calls calls;

    ClusterCalls(Calls calls) {
        this.calls = calls;
    }

    public Cluster get() {
        return calls.send(cluster("GET")).as(Cluster.class);
    }

    /// Makes a standalone server the first member of a new cluster. It needs a concrete address to
    /// listen on, and presents another certificate afterwards.
    public Accepted bootstrap(String memberName) {
        var content = Map.of("server_name", memberName, "enabled", true);
        return calls.send(cluster("PUT").body(content)).accepted();
    }

    /// Has this standalone server join a cluster. It loses its own pools and networks, and presents
    /// the cluster's certificate afterwards.
    public Accepted join(ClusterJoin join) {
        return join(join, secretField());
    }

    /// Joins a cluster with its trust password instead of a token.
    public Accepted joinWithPassword(ClusterJoin join) {
        return join(join, PASSWORD);
    }

    private Accepted join(ClusterJoin join, String secretField) {
        var content = new LinkedHashMap<String, Object>();
        content.put("server_name", join.memberName());
        content.put("enabled", true);
        content.put("server_address", join.serverAddress());
        content.put("cluster_address", join.clusterAddress());
        content.put("cluster_certificate", join.clusterCertificate());
        content.put(secretField, join.secret());
        content.put("member_config", join.memberConfig());
        return calls.send(cluster("PUT").body(content)).accepted();
    }

    /// Replaces the cluster certificate, which all members present at once. Validate it first: one
    /// that does not cover the members' addresses breaks the cluster.
    ///
    /// @param certificate PEM
    /// @param key PEM of its private key
    public void replaceCertificate(String certificate, String key) {
        var content = Map.of("cluster_certificate", certificate, "cluster_certificate_key", key);
        calls.change(ApiRequest.of("PUT", "cluster", "certificate").body(content));
    }

    /// Returns the name of the JSON field for the join token. LXD without `explicit_trust_token`
    /// expects it in the password field.
    private String secretField() {
        var server = new ServerCalls(calls).get();
        return server.product() == Product.LXD && !server.has(TOKEN_EXTENSION)
                ? PASSWORD
                : "cluster_token";
    }

    private static ApiRequest cluster(String method) {
        return ApiRequest.of(method, "cluster");
    }

    /// The parameters with which a server joins a cluster (contract 8.2, 8.3).
    ///
    /// @param memberName as in the token
    /// @param serverAddress `host:port` under which the others will reach it; no wildcard
    /// @param clusterAddress `host:port` of a member of the cluster
    /// @param clusterCertificate PEM of the certificate that the cluster presents, compared with
    ///   the token's fingerprint
    /// @param secret the join token, or the trust password of an LXD up to 5; never log it
    /// @param memberConfig the member-specific keys listed by [dev.pileus.api.Cluster], with their
    ///   values filled in
    public record ClusterJoin(
            String memberName,
            String serverAddress,
            String clusterAddress,
            String clusterCertificate,
            String secret,
            List<MemberConfigKey> memberConfig) {
        public ClusterJoin {
            memberConfig = List.copyOf(memberConfig);
        }

        @Override
        public String toString() {
            return "ClusterJoin[" + memberName + " at " + serverAddress + "]";
        }
    }
}
