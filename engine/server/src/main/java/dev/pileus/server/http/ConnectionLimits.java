package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.ServerConnector;

/// Limits the connections of untrusted and restricted clients, so that they cannot exhaust memory
/// or crowd out others: each takes about 30 KB before its first request is complete. Members and
/// unrestricted clients are exempt. A new connection is always accepted, and an older one is closed
/// to make room. Thread-safe.
final class ConnectionLimits implements Connection.Listener {
    /// The idle timeout of a connection until it carries a request from a trusted caller.
    private static final Duration STRANGERS = Duration.ofSeconds(30);

    private static final int TOO_MANY = 429;

    /// The prefix of the key under which a restricted client's connections are counted; those of
    /// untrusted clients are counted by network.
    private static final String CLIENT = "client ";

    /// The connections that count against the limits, oldest first, each with the key of its
    /// restricted client or untrusted network.
    private final Map<Connection, String> open = new LinkedHashMap<>();

    private final Numbers most;

    private ConnectionLimits(Numbers most) {
        this.most = most;
    }

    /// The maximum numbers of connections.
    ///
    /// @param all for untrusted and restricted clients together
    /// @param ofOneNetwork for the untrusted clients of one network
    /// @param ofOneClient for one restricted client
    record Numbers(int all, int ofOneNetwork, int ofOneClient) {
        static final Numbers USUAL = new Numbers(3000, 1000, 250);
    }

    static void apply(ServerConnector connector, Numbers most) {
        var limits = new ConnectionLimits(most);
        connector.setIdleTimeout(STRANGERS.toMillis());
        connector.addEventListener(limits);
        connector.addBean(limits);
    }

    /// Attributes the request's connection to its caller, and extends its idle timeout.
    ///
    /// @param caller a trusted caller
    /// @throws ApiException 429 if that client has too many connections
    static void identify(Request request, Caller caller) {
        var connection = request.getConnectionMetaData();
        var inner = connection.getConnection().getEndPoint();
        if (inner.getIdleTimeout() == STRANGERS.toMillis()
                && inner instanceof SslConnection.SslEndPoint endPoint
                && connection.getConnector() instanceof ServerConnector connector) {
            var limits = connector.getBean(ConnectionLimits.class);
            if (limits != null) {
                limits.identify(endPoint.getSslConnection(), caller);
            }
            inner.setIdleTimeout(HttpServer.idle().toMillis());
        }
    }

    private synchronized void identify(Connection connection, Caller caller) {
        if (caller.isUnrestricted() || caller.isMember()) {
            open.remove(connection);
            return;
        }
        var client = CLIENT + caller.username();
        if (count(client) >= most.ofOneClient()) {
            throw new ApiException(TOO_MANY, "Too many connections");
        }
        open.replace(connection, client);
    }

    private long count(String owner) {
        return open.values().stream().filter(owner::equals).count();
    }

    @Override
    public void onOpened(Connection connection) {
        // count only the TLS connection, not the HTTP connection inside it
        if (connection instanceof SslConnection
                && connection.getEndPoint().getRemoteSocketAddress()
                        instanceof InetSocketAddress client) {
            add(connection, network(client)).ifPresent(Connection::close);
        }
    }

    /// Returns the IPv4 address or the IPv6 /64 prefix, since one host can have many IPv6
    /// addresses.
    private static String network(InetSocketAddress client) {
        var bytes = client.getAddress().getAddress();
        return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 8));
    }

    /// Counts a new connection for its network. If that exceeds a limit, returns the connection to
    /// close to make room.
    private synchronized Optional<Connection> add(Connection connection, String network) {
        open.put(connection, network);
        var crowd =
                count(network) > most.ofOneNetwork()
                        ? Optional.of(network)
                        : open.size() > most.all()
                                ? ownerWithMostConnections()
                                : Optional.<String>empty();
        var oldest =
                crowd.flatMap(owner ->
                        open.entrySet().stream()
                                .filter(entry -> entry.getValue().equals(owner))
                                .map(Map.Entry::getKey)
                                .findFirst());
        // Stops counting the evicted connection at once: closing is not immediate, and the next
        // call must not choose it again.
        oldest.ifPresent(open::remove);
        return oldest;
    }

    /// Returns the untrusted network with the most connections or, if there is none, the restricted
    /// client with the most.
    private Optional<String> ownerWithMostConnections() {
        return open.values().stream()
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .max(
                        Comparator.<Map.Entry<String, Long>, Boolean>comparing(
                                        crowd -> !crowd.getKey().startsWith(CLIENT))
                                .thenComparing(Map.Entry::getValue))
                .map(Map.Entry::getKey);
    }

    @Override
    public synchronized void onClosed(Connection connection) {
        open.remove(connection);
    }
}
