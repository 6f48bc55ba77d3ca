package dev.pileus.server.http;

import dev.pileus.server.http.ApiResponseWriter.ResponseEnvelope;
import dev.pileus.server.http.Dispatcher.Api;
import dev.pileus.server.http.JettyTunnel.Tunnels;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Jetty server whose listeners can be added and removed while it runs.
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

    /// How long a stop waits for requests under way.
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(2);

    private static final Duration IDLE = Duration.ofMinutes(5);

    /// Allows encoded slashes and other ambiguous characters in resource names. This is safe
    /// because paths are split before decoding, and names never become file paths unchecked.
    private static final UriCompliance NAMES =
            UriCompliance.RFC3986.with(
                    "names",
                    UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                    UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                    UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS);

    /// The host name assumed for requests without a `Host` header, which HTTP/1.0 allows.
    private static final HostPort NOBODY = new HostPort("localhost");

    /// Disables Jetty's SNI host check. Clients and members identify a server by fingerprint, and a
    /// cluster certificate names only the first member's hosts, or possibly none if user-supplied.
    private static final boolean ANY_HOST = false;

    private final Server server;
    private final ExecutorService threads;
    private final Tunnels tunnels;
    private final RequestDrain requests = new RequestDrain();

    public HttpServer() {
        var pool = new QueuedThreadPool();
        pool.setName("http");
        server = new Server(pool);
        server.setStopTimeout(LAST_ANSWERS.toMillis());
        server.setErrorHandler(new PlainErrors());
        threads =
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("request-", 1).factory());
        tunnels = new Tunnels(threads);
    }

    /// Starts the server, which is unreachable until a listener is added.
    public void serve(RouteTable table, Authentication authentication, Freshness freshness) {
        var sockets = Sockets.of(server, threads);
        requests.setHandler(
                new Api(
                        new Dispatcher(table, authentication, freshness),
                        new ApiResponseWriter(sockets, tunnels),
                        threads));
        server.setHandler(requests);
        try {
            server.start();
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not start", e);
        }
    }

    Server jetty() {
        return server;
    }

    static HttpConnectionFactory http() {
        var configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        configuration.setUriCompliance(NAMES);
        configuration.setServerAuthority(NOBODY);
        configuration.addCustomizer(new SecureRequestCustomizer(ANY_HOST));
        return new HttpConnectionFactory(configuration);
    }

    /// Adds a Jetty connector to the running server, and starts listening on it.
    ///
    /// @throws IOException if it cannot listen
    void add(Connector connector) throws IOException {
        server.addConnector(connector);
        try {
            connector.start();
        } catch (IOException e) {
            server.removeConnector(connector);
            throw e;
        } catch (Exception e) {
            server.removeConnector(connector);
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Ends a listener and its connections.
    void remove(Connector connector) {
        server.removeConnector(connector);
        try {
            connector.stop();
        } catch (Exception e) {
            LOG.warn("A listener did not stop in order: {}", e.getMessage());
        }
    }

    static Duration idle() {
        return IDLE;
    }

    /// Stops accepting requests and closes the connections. Only requests to `/internal/shutdown`
    /// stay open, until [#close].
    ///
    /// @throws IOException if the socket file cannot be deleted
    public void drain() throws IOException {
        tunnels.close();
        try {
            requests.drain(List.of(server.getConnectors()), LAST_ANSWERS);
        } finally {
            threads.shutdownNow();
        }
    }

    /// Ends all listeners and connections.
    @Override
    public void close() {
        tunnels.close();
        requests.awaitLastAnswers();
        try {
            server.stop();
        } catch (TimeoutException e) {
            LOG.info("Requests that were still under way have been cut off");
        } catch (Exception e) {
            throw new IllegalStateException("Jetty does not stop", e);
        } finally {
            threads.shutdownNow();
        }
    }

    /// Writes the JSON error envelope for requests that never reach a route, such as malformed
    /// HTTP.
    private static final class PlainErrors implements Request.Handler {
        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            var status = response.getStatus();
            var message = request.getAttribute(ErrorHandler.ERROR_MESSAGE);
            var text = message == null ? "Bad Request" : message.toString();
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
            response.getHeaders().put("X-Content-Type-Options", "nosniff");
            // Announces that Jetty closes the connection, so that the client does not send its next
            // request on it.
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
            var body =
                    new String(
                            JsonCodec.bytes(ResponseEnvelope.error(status, text)),
                            java.nio.charset.StandardCharsets.UTF_8);
            Content.Sink.write(response, true, body, callback);
            return true;
        }
    }

    /// Brings this member up to date with the cluster before it answers.
    @FunctionalInterface
    public interface Freshness {
        /// Waits until this member has applied every write that any member acknowledged before the
        /// call.
        ///
        /// @return false if there is no quorum to confirm that; responses may then be stale
        boolean await();
    }
}
