package dev.pileus.server.cluster;

import dev.pileus.domain.config.ConfigService;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.config.ListenAddress;
import dev.pileus.server.http.MemberListeners;
import dev.pileus.server.http.TlsContext;
import dev.pileus.trust.ClientIdentity;
import java.util.Map;

/// Controls this member's listen addresses and the server certificate that it presents.
public final class MemberEndpoints {
    private static final String HTTPS = "core.https_address";
    private static final String CLUSTER = "cluster.https_address";

    private final ConfigValues member;
    private final ConfigService config;
    private final MemberListeners listeners;
    private final TlsContext tls;

    /// Creates the controller of this member's listen addresses and certificate.
    ///
    /// @param member this member's own configuration
    public MemberEndpoints(
            ConfigValues member, ConfigService config, MemberListeners listeners, TlsContext tls) {
        this.member = member;
        this.config = config;
        this.listeners = listeners;
        this.tls = tls;
    }

    /// Returns the address for clients; empty if unset.
    String httpsAddress() {
        return member.value(HTTPS);
    }

    /// Returns the address for other members; empty if unset.
    String clusterAddress() {
        return member.value(CLUSTER);
    }

    /// Sets the cluster address and listens on it; also uses it for clients if they have no
    /// address.
    void listen(ListenAddress address) {
        config.patch(
                httpsAddress().isEmpty()
                        ? Map.of(CLUSTER, address.text(), HTTPS, address.text())
                        : Map.of(CLUSTER, address.text()));
        listeners.moveMembersTo(address.text());
    }

    /// Restores `core.https_address` and `cluster.https_address` after a failed join.
    void restore(String https, String cluster) {
        config.patch(Map.of(HTTPS, https, CLUSTER, cluster));
        listeners.moveMembersTo(cluster);
    }

    void present(ClientIdentity identity) {
        tls.show(identity);
    }
}
