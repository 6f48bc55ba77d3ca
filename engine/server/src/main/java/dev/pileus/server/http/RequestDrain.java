package dev.pileus.server.http;

import dev.pileus.base.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;

/// Ends the requests and connections of a stopping server, except requests for the shutdown itself.
/// Those are answered last, when the daemon has closed its database and released its directory.
final class RequestDrain extends GracefulHandler {
    private static final String SHUTDOWN = "/internal/shutdown";
    private static final Retry POLLING = Retry.every(Duration.ofMillis(10));
    private static final Duration LAST_ANSWER = Duration.ofSeconds(30);

    /// The connections with an unanswered request for the shutdown.
    private final Set<EndPoint> waiting = ConcurrentHashMap.newKeySet();

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (SHUTDOWN.equals(request.getHttpURI().getPath())) {
            var endPoint = unwrapped(request.getConnectionMetaData().getConnection().getEndPoint());
            waiting.add(endPoint);
            Request.addCompletionListener(request, _ -> waiting.remove(endPoint));
        }
        return super.handle(request, response, callback);
    }

    private static EndPoint unwrapped(EndPoint endPoint) {
        return endPoint instanceof EndPoint.Wrapper tls ? unwrapped(tls.unwrap()) : endPoint;
    }

    /// Refuses new requests, gives the running ones time to end, and closes their connections.
    ///
    /// @throws IOException if a socket file cannot be deleted
    void drain(List<Connector> connectors, Duration grace) throws IOException {
        var _ = shutdown();
        for (var connector : connectors) {
            stopListening(connector);
        }
        POLLING.within(grace).until(() -> getCurrentRequestCount() <= waiting.size());
        others(connectors).forEach(EndPoint::close);
        POLLING.within(grace).until(() -> others(connectors).isEmpty());
    }

    /// Waits until the requests for the shutdown have been answered.
    void awaitLastAnswers() {
        POLLING.within(LAST_ANSWER).until(waiting::isEmpty);
    }

    private static void stopListening(Connector connector) throws IOException {
        if (connector instanceof PortFileConnector local) {
            local.stopListening();
        } else if (connector instanceof NetworkConnector network) {
            network.close();
        } else if (connector instanceof UnixDomainServerConnector unix) {
            var socket = unix.getUnixDomainPath();
            // Gives Jetty a dummy socket path: it deletes that path when it stops, and by then the
            // real socket file may belong to the next daemon.
            unix.setUnixDomainPath(socket.resolveSibling("closed.socket"));
            Files.deleteIfExists(socket);
        }
    }

    private List<EndPoint> others(List<Connector> connectors) {
        return connectors.stream()
                .flatMap(connector -> connector.getConnectedEndPoints().stream())
                .filter(endPoint -> !waiting.contains(endPoint))
                .toList();
    }
}
