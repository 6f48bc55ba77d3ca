package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.api.Cluster.ClusterPut;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.domain.config.ListenAddress;
import java.util.List;

/// A `PUT /1.0/cluster` request, validated as far as possible without the server's state (contract
/// 8.2).
public sealed interface ClusterChange {
    /// The server becomes the first member of a new cluster.
    record Bootstrap(String name) implements ClusterChange {}

    /// The server joins a cluster.
    ///
    /// @param target the `host:port` of an existing member
    /// @param certificate the certificate that this existing member presents, in PEM
    /// @param address the address at which the other members will reach this server
    /// @param secret the join token or password; empty if the cluster already trusts this server;
    ///   never log it
    record Join(
            String name,
            String target,
            String certificate,
            ListenAddress address,
            String secret,
            List<MemberConfigKey> memberConfig)
            implements ClusterChange {
        public Join {
            memberConfig = List.copyOf(memberConfig);
        }

        @Override
        public String toString() {
            return "Join[" + name + " at " + target + "]";
        }
    }

    /// The server leaves its cluster and deletes its cluster state.
    record Disable() implements ClusterChange {}

    /// Parses and validates the request.
    ///
    /// @throws ApiException 400 if a field is missing or invalid
    static ClusterChange of(ClusterPut wanted) {
        var enabled = wanted.enabled();
        if (enabled == null) {
            throw refused("\"enabled\" is required: whether this server shall be clustered");
        }
        if (!enabled) {
            require(
                    wanted.serverName().isEmpty(),
                    "ServerName must be empty when disabling clustering");
            return new Disable();
        }
        require(!wanted.serverName().isEmpty(), "ServerName is required when enabling clustering");
        require(!wanted.serverName().startsWith("@"), "ServerName may not start with \"@\"");
        MemberNames.check(wanted.serverName());
        return wanted.clusterAddress().isEmpty()
                ? new Bootstrap(wanted.serverName())
                : join(wanted);
    }

    private static Join join(ClusterPut wanted) {
        require(
                !wanted.clusterCertificate().isEmpty(),
                "No target cluster member certificate provided");
        require(!wanted.serverAddress().isEmpty(), "No server address provided for this member");
        var address =
                ListenAddress.parse(wanted.serverAddress())
                        .orElseThrow(() ->
                                refused(
                                        "Invalid server address \"%s\""
                                                .formatted(wanted.serverAddress())));
        require(
                !address.isWildcard(),
                "Invalid server address \"%s\": Wildcard addresses aren't allowed"
                        .formatted(wanted.serverAddress()));
        return new Join(
                wanted.serverName(),
                wanted.clusterAddress(),
                wanted.clusterCertificate(),
                address,
                wanted.clusterToken().isEmpty() ? wanted.clusterPassword() : wanted.clusterToken(),
                wanted.memberConfig());
    }

    private static void require(boolean fine, String complaint) {
        if (!fine) {
            throw refused(complaint);
        }
    }

    private static ApiException refused(String text) {
        return new ApiException(400, text);
    }
}
