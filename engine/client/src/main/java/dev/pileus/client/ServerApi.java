package dev.pileus.client;

import dev.pileus.client.EventStream.EventReceiver;
import dev.pileus.client.login.LoginChallenge;
import dev.pileus.client.migration.MigrationApi;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The REST API of one server or cluster, by feature. Every call blocks until the server answered
/// and throws [ClientException]; interrupting the calling thread ends it at once. Names that no
/// server can address (empty, `.`, `..`) are an IllegalArgumentException. Thread-safe.
public sealed class ServerApi permits ServerClient {
    private final Calls calls;

    ServerApi(Calls calls) {
        this.calls = calls;
    }

    /// Returns a view of this API with other timeouts.
    public final ServerApi within(Timeouts timeouts) {
        return new ServerApi(new Calls(calls.transport(), timeouts));
    }

    /// Returns a view that uses one endpoint without failover, to query or probe a single member.
    public final ServerApi only(Endpoint endpoint) {
        return new ServerApi(calls.only(endpoint));
    }

    /// Makes the following requests open new connections, and thus verify the certificate that the
    /// server presents now.
    public final void reconnect() {
        calls.transport().wire().retireConnections();
    }

    /// Returns the endpoints in the order in which the next request tries them.
    public final List<Endpoint> endpoints() {
        return calls.transport().addresses().inOrder();
    }

    /// Returns the endpoint that the next request tries first.
    public final Endpoint firstEndpoint() {
        return calls.transport().addresses().first();
    }

    /// Returns the addresses of the members as last listed; empty before that, and if the client
    /// does not fail over to members.
    public final List<Endpoint> memberEndpoints() {
        return calls.transport().addresses().learned();
    }

    /// Returns the route, which every other connection to this cluster must take too.
    public final ClientRoute route() {
        return calls.transport().wire().route();
    }

    /// Returns why requests now fail for want of a login; empty if they do not, or if the client
    /// uses none. May refresh the token, but does not ask the server.
    public final Optional<ClientException> loginFailure() {
        try {
            calls.transport().wire().requireLogin(firstEndpoint(), ApiRequest.root("GET"));
            return Optional.empty();
        } catch (ClientException failed) {
            return Optional.of(failed);
        }
    }

    /// Asks the server for its identity provider by sending an empty token.
    public final Optional<LoginChallenge> loginChallenge() {
        try (var response =
                new Transfer(calls, ApiRequest.root("GET"))
                        .send(null, Map.of("Authorization", "Bearer "))) {
            return LoginChallenge.in(response.headers());
        }
    }

    public final ServerCalls server() {
        return new ServerCalls(calls);
    }

    public final ClusterCalls cluster() {
        return new ClusterCalls(calls);
    }

    public final MemberCalls members() {
        return new MemberCalls(calls);
    }

    public final GroupCalls groups() {
        return new GroupCalls(calls);
    }

    public final OperationCalls operations() {
        return new OperationCalls(calls);
    }

    public final InstanceCalls instances() {
        return new InstanceCalls(calls);
    }

    public final ImageCalls images() {
        return new ImageCalls(calls);
    }

    public final JoinTokenCalls joinTokens() {
        return new JoinTokenCalls(calls);
    }

    public final CertificateCalls certificates() {
        return new CertificateCalls(calls);
    }

    public final WarningCalls warnings() {
        return new WarningCalls(calls);
    }

    public final StoragePoolCalls storagePools() {
        return new StoragePoolCalls(calls);
    }

    public final VolumeCalls volumes() {
        return new VolumeCalls(calls);
    }

    public final BackupCalls backups() {
        return new BackupCalls(calls, InstantSource.system());
    }

    /// Returns the calls that copy instances between separate servers.
    public final MigrationApi migrations() {
        return new MigrationCalls(calls);
    }

    public final NetworkCalls networks() {
        return new NetworkCalls(calls);
    }

    public final ProfileCalls profiles() {
        return new ProfileCalls(calls);
    }

    public final ProjectCalls projects() {
        return new ProjectCalls(calls);
    }

    public final CollectionCalls collections() {
        return new CollectionCalls(calls);
    }

    public final InternalCalls internal() {
        return new InternalCalls(calls);
    }

    /// Begins to follow the events of all members and projects. Returns at once.
    ///
    /// @param types e.g. `lifecycle`, `operation`; none means all that the client may see
    public final EventStream events(Set<String> types, EventReceiver receiver) {
        return EventStream.start(calls, types, receiver);
    }
}
