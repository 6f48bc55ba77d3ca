package dev.pileus.model.cluster.live;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Event;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Resources;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.EventStream.EventReceiver;
import dev.pileus.client.Failure;
import dev.pileus.client.HostAddress;
import dev.pileus.client.MemberCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.server.AccessList;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.server.Capabilities.Listing;
import dev.pileus.model.cluster.state.ClusterKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads a server or cluster through the REST client. The client fails over to other members, whose
/// addresses it learns from each member list.
public final class ClientSource implements ClusterSource {
    private final ServerApi api;
    private volatile @Nullable Capabilities capabilities;
    private volatile boolean databaseRefused;
    private volatile String fingerprint = "";

    /// Creates a source over a client, which must stay open as long as the source is used.
    public ClientSource(ServerApi api) {
        this.api = api;
    }

    @Override
    public Server server() {
        var server = explained(() -> diagnosed(api.server()::get));
        capabilities = Capabilities.of(server);
        reconnectIfReplaced(server.environment().certificateFingerprint());
        return server.isTrusted() && server.authUserName().isEmpty()
                ? namingCaller(server)
                : server;
    }

    @Override
    public ClusterKeys clusterKeys(Server own) {
        return ClusterKeys.complete(api, own);
    }

    /// Adds the fingerprint of the client's certificate as the user name, which LXD 5.0 omits.
    private Server namingCaller(Server server) {
        return api instanceof ServerClient client
                ? client.certificate().map(own -> server.withTlsUser(own.hex())).orElse(server)
                : server;
    }

    /// Returns the capabilities from the latest read of the server information, since an upgrade
    /// changes them.
    private Capabilities capabilities() {
        var known = capabilities;
        return known == null ? Capabilities.of(server()) : known;
    }

    @Override
    public Cluster cluster() {
        return explained(() -> diagnosed(api.cluster()::get));
    }

    @Override
    public List<ClusterMember> members() {
        return distinct(ofCluster(() -> diagnosed(api.members()::list)));
    }

    /// Drops members with a blank or duplicate name, since the name is their only identifier.
    private static List<ClusterMember> distinct(List<ClusterMember> members) {
        var byName = new LinkedHashMap<String, ClusterMember>();
        for (var member : members) {
            if (!member.serverName().isBlank()) {
                byName.putIfAbsent(member.serverName(), member);
            }
        }
        return List.copyOf(byName.values());
    }

    @Override
    public List<ClusterGroup> groups() {
        return ofCluster(() -> api.groups().list());
    }

    @Override
    public List<Instance> instances(UnaryOperator<Instance> canonical) {
        return explained(() -> api.instances().list(canonical));
    }

    @Override
    public Optional<Instance> instance(InstanceKey key) {
        try {
            return Optional.of(api.instances().get(key.project(), key.name()).value());
        } catch (ClientException failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw explain(failure);
        }
    }

    @Override
    public List<Operation> operations() {
        return explained(() -> api.operations().list());
    }

    @Override
    public List<Warning> warnings() {
        return explained(() -> api.warnings().list());
    }

    @Override
    public List<Certificate> certificates() {
        return explained(() ->
                AccessList.of(
                        api.certificates().list(),
                        capabilities().access().hasIdentities()
                                ? api.server().identities()
                                : List.of()));
    }

    @Override
    public List<StoragePool> pools() {
        return explained(() -> api.storagePools().list());
    }

    @Override
    public List<Network> networks() {
        return ofAllProjects(
                        Listing.NETWORKS, api.networks()::listAll, api.networks()::listByProject)
                .stream()
                .filter(Network::managed)
                .map(network -> network.project().isEmpty() ? network.in(Project.DEFAULT) : network)
                .toList();
    }

    @Override
    public List<Image> images() {
        return ofAllProjects(Listing.IMAGES, api.images()::listAll, api.images()::listByProject)
                .stream()
                .map(image -> image.project().isEmpty() ? image.in(Project.DEFAULT) : image)
                .toList();
    }

    private <T> List<T> ofAllProjects(
            Listing listing, Supplier<List<T>> atOnce, Supplier<List<T>> byProject) {
        return explained(capabilities().listsAllProjects(listing) ? atOnce : byProject);
    }

    /// Returns the members that store each image, by an SQL query if the API does not report them.
    /// Incus 6.0 and LXD allow that only over their unix sockets and log each refusal, so the query
    /// is not repeated after one.
    @Override
    public Map<String, List<String>> imageHolders() {
        try {
            if (capabilities().tellsImageLocations()) {
                return api.images().locations();
            }
            return databaseRefused ? Map.of() : api.internal().imageHolders();
        } catch (ClientException untold) {
            if (untold.isRefusal(HTTP_FORBIDDEN)
                    || untold.isNotFound()
                    || untold.failure() instanceof Failure.NotTrusted) {
                databaseRefused = true;
            }
            return Map.of();
        }
    }

    @Override
    public List<Profile> profiles() {
        return ofAllProjects(
                        Listing.PROFILES, api.profiles()::listAll, api.profiles()::listByProject)
                .stream()
                .map(profile -> profile.project().isEmpty() ? profile.in(Project.DEFAULT) : profile)
                .toList();
    }

    @Override
    public List<Project> projects() {
        return explained(() -> api.projects().list());
    }

    @Override
    public Optional<InstanceState> instanceState(InstanceKey key, Duration timeout) {
        try {
            return Optional.of(
                    withoutFailover(timeout).instances().state(key.project(), key.name()));
        } catch (ClientException | IllegalArgumentException unreachableOrNameless) {
            return Optional.empty();
        }
    }

    @Override
    public MemberState state(String member, Duration timeout) {
        return explained(() -> withoutFailover(timeout).members().state(member));
    }

    @Override
    public Resources resources(String member, Duration timeout) {
        return explained(() -> withoutFailover(timeout).server().resources(member));
    }

    @Override
    public JsonNode resourcesAsJson(String member, Duration timeout) {
        return explained(() -> withoutFailover(timeout).server().resourcesAsJson(member));
    }

    @Override
    public Usage poolUsage(String member, String pool, Duration timeout) {
        return explained(() -> withoutFailover(timeout).storagePools().usage(member, pool).space());
    }

    @Override
    public void ping(String member, Duration timeout) {
        processId(member, timeout);
    }

    @Override
    public long processId(String member, Duration timeout) {
        return describe(member, timeout).map(one -> one.environment().serverPid()).orElse(0L);
    }

    /// Asks a member about itself; empty if another member has answered in its place.
    Optional<Server> describe(String member, Duration timeout) {
        return Optional.of(explained(() -> withoutFailover(timeout).server().get(member)).value())
                .filter(one -> one.environment().serverName().equals(member));
    }

    @Override
    public Optional<Boolean> accepts(ClusterMember member, Duration timeout) {
        try {
            return PortProbe.of(
                            api.route(),
                            member.url(),
                            new Timeouts(timeout, timeout, timeout),
                            this::addresses)
                    .answers();
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private List<HostAddress> addresses() {
        return api.endpoints().stream()
                .filter(Endpoint.Https.class::isInstance)
                .map(endpoint -> ((Endpoint.Https) endpoint).address())
                .toList();
    }

    /// Asks a member directly which member is the leader. Returns empty over a unix socket, where
    /// the console has no certificate that other members would trust.
    @Override
    public Optional<String> leaderNamedBy(ClusterMember member, String expected, Duration timeout) {
        if (api.firstEndpoint() instanceof Endpoint.Unix) {
            return Optional.empty();
        }
        try {
            var members =
                    api.only(Endpoint.parse(member.url()))
                            .within(new Timeouts(timeout, timeout, timeout))
                            .members();
            return leads(members, expected)
                    ? Optional.of(expected)
                    : members.list().stream()
                            .filter(ClusterMember::isLeader)
                            .map(ClusterMember::serverName)
                            .findFirst();
        } catch (ClientException | IllegalArgumentException unreachable) {
            return Optional.empty();
        }
    }

    private static boolean leads(MemberCalls members, String name) {
        return Reads.ifFound(() -> members.get(name).value().isLeader()).orElse(false);
    }

    @Override
    public String endpoint() {
        return api.firstEndpoint().toString();
    }

    @Override
    public Subscription listen(Listener listener) {
        return api.events(Set.of(Event.LIFECYCLE, Event.OPERATION), new Receiver(listener))::close;
    }

    /// Returns a client with this timeout and without failover: a timeout may be caused by the
    /// target member, and another endpoint would not help then.
    ServerApi withoutFailover(Duration timeout) {
        return api.only(api.firstEndpoint()).within(new Timeouts(timeout, timeout, timeout));
    }

    /// Drops the connections that were verified with a former certificate. Polling would keep them
    /// open, and the link would look healthy while every change fails.
    private void reconnectIfReplaced(String reported) {
        if (!fingerprint.isEmpty() && !fingerprint.equals(reported)) {
            api.reconnect();
        }
        fingerprint = reported;
    }

    /// Runs a read, and returns an empty list on a standalone server.
    private static <T> List<T> ofCluster(Supplier<List<T>> read) {
        try {
            return read.get();
        } catch (ClientException failure) {
            if (failure.isNotClustered()) {
                return List.of();
            }
            throw explain(failure);
        }
    }

    /// Runs a read whose failure interrupts the link, and so must not blame a daemon for a tunnel.
    private <T> T diagnosed(Supplier<T> read) {
        try {
            return read.get();
        } catch (ClientException failure) {
            throw api.route().diagnose(failure);
        }
    }

    private static <T> T explained(Supplier<T> read) {
        try {
            return read.get();
        } catch (ClientException failure) {
            throw explain(failure);
        }
    }

    private static TroubleException explain(ClientException failure) {
        return new TroubleException(Trouble.of(failure), failure);
    }

    private record Receiver(Listener listener) implements EventReceiver {
        @Override
        public void connected(Endpoint endpoint) {
            listener.connected();
        }

        @Override
        public void resyncNeeded() {
            // Ignores the notice that events were missed: the whole cluster state is read again
            // after each reconnection anyway.
        }

        @Override
        public void event(Event event) {
            listener.event(event);
        }

        @Override
        public void lost(ClientException cause) {
            listener.lost();
        }
    }
}
