package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.base.ExpiringValue;
import dev.pileus.base.Retry;
import dev.pileus.domain.config.ListenAddress;
import dev.pileus.domain.config.Listener;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.jspecify.annotations.Nullable;

/// A TLS listener that rebinds when its configured address changes. Thread-safe.
public final class TlsListener implements Listener {
    private static final int HIGHEST_PORT = 65_535;

    private final HttpServer server;
    private final TlsContext tls;
    private final ConnectionLimits.Numbers most;
    private String address = "";
    private @Nullable ServerConnector connector;
    private ExpiringValue<List<String>> reachable = unknownAddresses();

    public TlsListener(HttpServer server, TlsContext tls) {
        this(server, tls, ConnectionLimits.Numbers.USUAL);
    }

    /// Creates a listener that is not yet bound to an address.
    ///
    /// @param most the connection limits
    TlsListener(HttpServer server, TlsContext tls, ConnectionLimits.Numbers most) {
        this.server = server;
        this.tls = tls;
        this.most = most;
    }

    @Override
    public synchronized void moveTo(String next) {
        if (next.equals(address)) {
            return;
        }
        reachable = unknownAddresses();
        if (next.isEmpty()) {
            stop();
            return;
        }
        var place = place(next);
        try {
            replace(place);
        } catch (IOException e) {
            // Reports the underlying `BindException`, since Jetty's own message only repeats the
            // address.
            var cause = e.getCause() instanceof BindException bind ? bind : e;
            throw refusal(next, String.valueOf(cause.getMessage()));
        }
        address = next;
    }

    /// Returns the `host:port` addresses listened on: several for a wildcard, none while stopped.
    public synchronized List<String> addresses() {
        return reachable.get(() ->
                connector == null
                        ? List.of()
                        : HostAddresses.reachable(address, connector.getLocalPort()));
    }

    /// Keeps the addresses for a second: `GET /1.0` shows them, and a wildcard needs a listing of
    /// all interfaces, of which each running instance adds one.
    private static ExpiringValue<List<String>> unknownAddresses() {
        return new ExpiringValue<>(InstantSource.system(), Duration.ofSeconds(1));
    }

    /// Binds the new address before closing the old one. If they conflict on the same port, closes
    /// the old one first and restores it if binding fails.
    private void replace(InetSocketAddress place) throws IOException {
        var old = connector;
        try {
            connector = open(place);
        } catch (IOException taken) {
            if (old == null || old.getLocalPort() != place.getPort()) {
                throw taken;
            }
            takeOver(old, place);
            return;
        }
        if (old != null) {
            end(old);
        }
    }

    private void takeOver(ServerConnector old, InetSocketAddress place) throws IOException {
        var before = end(old);
        try {
            connector = open(place);
        } catch (IOException e) {
            connector = open(before);
            throw e;
        }
    }

    private ServerConnector open(InetSocketAddress place) throws IOException {
        var http = HttpServer.http();
        var next =
                new ServerConnector(
                        server.jetty(),
                        new SslConnectionFactory(tls.factory(), http.getProtocol()),
                        http);
        next.setHost(place.getAddress().getHostAddress());
        next.setPort(place.getPort());
        ConnectionLimits.apply(next, most);
        server.add(next);
        return next;
    }

    private void stop() {
        if (connector != null) {
            end(connector);
        }
        connector = null;
        address = "";
    }

    /// Stops a connector and waits for its port to be released.
    ///
    /// @return the address that it was bound to
    private InetSocketAddress end(ServerConnector old) {
        var place = new InetSocketAddress(old.getHost(), old.getLocalPort());
        server.remove(old);
        FreedPort.await(place);
        return place;
    }

    private static InetSocketAddress place(String text) {
        var wanted = ListenAddress.parse(text).orElseThrow(() -> refusal(text, "it is no address"));
        int port;
        try {
            port = Integer.parseInt(wanted.port());
        } catch (NumberFormatException e) {
            throw refusal(text, "unknown port tcp/" + wanted.port());
        }
        if (port < 0 || port > HIGHEST_PORT) {
            throw refusal(text, "address " + port + ": invalid port");
        }
        var place =
                wanted.host().isEmpty()
                        ? new InetSocketAddress(port)
                        : new InetSocketAddress(wanted.host(), port);
        if (place.isUnresolved()) {
            throw refusal(text, "lookup " + wanted.host() + ": no such host");
        }
        return place;
    }

    private static ApiException refusal(String address, String why) {
        return new ApiException(
                500,
                "Cannot listen on network HTTPS socket \"%s\": listen tcp: %s"
                        .formatted(address, why));
    }

    /// Waits for a closed listener's port, which the kernel releases only when the thread blocked
    /// in accept has woken up.
    private static final class FreedPort {
        private static final Duration LONGEST = Duration.ofSeconds(2);
        private static final Duration RETRY_DELAY = Duration.ofMillis(2);

        private FreedPort() {}

        /// Waits until the address can be bound; gives up after 2 seconds, as another process may
        /// hold it.
        static void await(InetSocketAddress place) {
            Retry.every(RETRY_DELAY).within(LONGEST).until(() -> isFree(place));
        }

        private static boolean isFree(InetSocketAddress place) {
            try (var probe = new ServerSocket()) {
                probe.setReuseAddress(true); // like the listener, ignore connections in TIME_WAIT
                probe.bind(place);
                return true;
            } catch (IOException taken) {
                return false;
            }
        }
    }
}
