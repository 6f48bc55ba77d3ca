package dev.pileus.model.connections;

import dev.pileus.api.Server;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.session.LocalCephServices;
import dev.pileus.cloud.session.TlsCephServices;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An open connection to a server that trusts this console.
public final class ClusterConnection implements AutoCloseable {
    private final SavedConnection connection;
    private final ServerClient client;
    private final ServerTrust.Renewable trust;
    private final Server server;
    private final Route route;
    private final Logins logins;
    private final @Nullable ClientIdentity identity;
    private final CephServices cephServices;
    private final WorkEvents workEvents = new WorkEvents();
    private final IdentityLookup lookup;
    private volatile ConnectionMark mark;
    private volatile String name;

    /// The connection settings with the pinned fingerprint and certificate authority that currently
    /// apply; both may change when the cluster certificate is replaced.
    private volatile SavedConnection current;

    /// Wraps an open client, and applies the connection's read-only flag to it.
    ///
    /// @param trust the server certificates that the client accepts
    /// @param identity the client certificate and key; null on a unix socket
    ClusterConnection(
            SavedConnection connection,
            ServerClient client,
            ServerTrust.Renewable trust,
            Server server,
            @Nullable ClientIdentity identity,
            Connector connector) {
        this.route = connector.route(connection);
        this.logins = connector.via(route).logins();
        this.connection = connection;
        this.current = connection;
        this.name = connection.name();
        this.client = client;
        this.trust = trust;
        this.server = server;
        this.identity = identity;
        this.cephServices = cephServices(connection, identity, client.route());
        this.mark = connection.mark();
        this.lookup = new IdentityLookup(this, connector.registry(), connector.time());
        client.protect(mark.readOnly());
    }

    private static CephServices cephServices(
            SavedConnection connection, @Nullable ClientIdentity identity, ClientRoute route) {
        return identity == null && connection.endpoints().getFirst() instanceof Endpoint.Unix unix
                ? route.tunnel()
                        .map(LocalCephServices::new)
                        .orElseGet(() -> new LocalCephServices(unix.socket()))
                : new TlsCephServices(Objects.requireNonNull(identity), route);
    }

    /// Returns this connection's purpose (test, staging or production) and read-only flag.
    public ConnectionMark mark() {
        return mark;
    }

    /// Sets the purpose (test, staging or production) and the read-only flag, which applies at
    /// once. Does not save them.
    public void mark(ConnectionMark other) {
        mark = other;
        client.protect(other.readOnly());
    }

    /// Returns the settings with which the connection was opened, under its present name.
    public SavedConnection connection() {
        return connection.renamed(name);
    }

    /// Sets the name that plans and backups use from now on. Does not save it.
    public void rename(String saved) {
        name = saved;
    }

    /// Returns the settings with the certificate that the cluster has now.
    public SavedConnection current() {
        return current.renamed(name);
    }

    /// Returns the server information that was read when the connection was opened.
    public Server server() {
        return server;
    }

    /// Returns whether a server responded when the connection was opened; false for a cluster that
    /// was opened for repair.
    public boolean isAnswered() {
        return server.isTrusted();
    }

    /// Returns the identity of the cluster. Asks the server once; if none answers, returns that of
    /// the cluster to which the connection has last led. Blocks.
    public ClusterIdentity cluster() {
        return lookup.get();
    }

    /// Does the same, but never asks the server, which may hang.
    public ClusterIdentity lastCluster() {
        return lookup.last();
    }

    /// Does the same, but asks the server only if the last cluster has never had its certificate.
    /// Without a quorum, that question takes half a minute to fail.
    public ClusterIdentity presumedCluster() {
        return lookup.presume();
    }

    /// Does the same, but asks the server again if an image shows other traits than the last one.
    public ClusterIdentity cluster(ClusterImage image) {
        return lookup.follow(image);
    }

    /// Does the same, but always asks the server.
    public ClusterIdentity identifyCluster() {
        return lookup.refresh();
    }

    /// Returns the route with which the connection was opened.
    public Route route() {
        return route;
    }

    public ServerApi api() {
        return client;
    }

    /// Returns one line with which a child process of the same build connects as this connection
    /// does. It holds the decrypted client key, so send it only through a pipe.
    public String handover() {
        return Handover.write(current.at(client.endpoints()), route, identity, logins);
    }

    /// Opens a client from a [#handover], and sends nothing yet.
    public static ServerClient takeOver(String handover) {
        return Handover.open(handover);
    }

    /// Returns the reports of what the console does through this connection.
    public WorkEvents workEvents() {
        return workEvents;
    }

    /// Returns the client for the Ceph services that Pileus has set up on the members. It ignores
    /// the connection's read-only flag, so change Ceph only from a plan.
    public CephServices cephServices() {
        return cephServices;
    }

    /// Replaces the set of accepted server certificates. Certificates issued by the connection's
    /// certificate authority stay accepted too.
    public void expect(Set<Fingerprint> certificates) {
        trust.expect(certificates);
    }

    /// Stops trusting the connection's certificate authority, unless it has issued the cluster's
    /// new certificate. Call it after [#expect]. Reads files.
    ///
    /// @param chain the new certificate, followed by those of its issuers
    /// @return whether the authority validates the new certificate
    public boolean replacedBy(List<X509Certificate> chain) {
        if (current.authority().vouchesFor(chain)) {
            return true;
        }
        trust.dropAuthority();
        var before = current;
        current = connection.pinned(Fingerprint.of(chain.getFirst()));
        if (Logins.isUsedBy(connection)) {
            logins.move(before, current, client);
        }
        return false;
    }

    /// Accepts this certificate and those of the authority, and no others, from the next request
    /// on. Beside a pin, [Authority#SYSTEM] stands for no authority. The login is kept.
    void trust(Optional<Fingerprint> pin, Authority authority) {
        var before = current;
        current = before.trusting(pin, authority);
        trust.expect(pin.map(Set::of).orElse(Set.of()));
        if (pin.isPresent() && authority.equals(Authority.SYSTEM)) {
            trust.dropAuthority();
        } else {
            trust.trust(authority);
        }
        if (Logins.isUsedBy(connection)) {
            logins.move(before, current, client);
        }
        client.reconnect();
    }

    /// Starts keeping a live copy of the cluster's state. Close the result before this connection.
    public LiveCluster live(Intervals intervals, InstantSource time) {
        return LiveCluster.open(new ClientSource(client), intervals, time);
    }

    /// Returns the settings extended by the member addresses learned since opening. Saving them
    /// lets the next start succeed even if the first address is unreachable. If a certificate
    /// authority has issued the server's certificate, they also hold the server name in it, by
    /// which a renewed certificate is recognised.
    public SavedConnection withLearnedAddresses() {
        var endpoints = new LinkedHashSet<Endpoint>(connection.endpoints());
        endpoints.addAll(client.endpoints());
        var now = current();
        var authority =
                now.authority().serverName().isEmpty()
                        ? vouching(now.authority(), client, trust).orElse(now.authority())
                        : now.authority();
        return now.at(List.copyOf(endpoints)).marked(mark).trusting(now.pin(), authority);
    }

    /// Checks whether the certificate authority has issued the server's most recent certificate. If
    /// so, returns the authority together with the server name to verify. Reads files, unless the
    /// certificate is self-signed.
    static Optional<Authority> vouching(
            Authority authority, ServerApi api, ServerTrust.Renewable trust) {
        var chain = trust.accepted();
        var host = api.endpoints().getFirst() instanceof Endpoint.Https https ? https.host() : "";
        return chain.stream()
                .findFirst()
                .map(certificate -> authority.naming(certificate, host))
                .filter(named -> !named.serverName().isEmpty() && named.vouchesFor(chain));
    }

    /// Ends all requests and streams.
    @Override
    public void close() {
        client.close();
    }
}
