package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.database.StaleReads;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.server.http.ApiResponseWriter.ErrorResponses;
import dev.pileus.server.http.HostAddresses.AddressFormat;
import dev.pileus.server.http.HttpServer.Freshness;
import dev.pileus.server.http.Request.QueryParameters;
import dev.pileus.server.http.RouteTable.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;

/// Authenticates a request, finds its route, checks access and runs the handler.
///
/// Before serving a client, the member catches up with the cluster's latest state. Internal
/// requests from known members skip this, since catching up depends on them. Those from unknown
/// peers do not, since the peer may have just joined.
final class Dispatcher {
    private static final String INTERNAL = "/internal/";
    private static final Set<String> WITHOUT_DATABASE =
            Set.of("/internal/ready", "/internal/shutdown");

    /// The value of the `Warning` header on possibly stale responses, from RFC 7234; RFC 9111
    /// obsoletes it without a replacement.
    private static final String STALE = "110 - \"Response is Stale\"";

    /// How long a `GET` that is answered from a possibly stale database still waits for this
    /// member's own writes to be applied.
    private static final Duration OWN_WRITES = Duration.ofSeconds(2);

    private final RouteTable table;
    private final Authentication authentication;
    private final Freshness freshness;
    private final AnswerLimit limit = new AnswerLimit();

    Dispatcher(RouteTable table, Authentication authentication, Freshness freshness) {
        this.table = table;
        this.authentication = authentication;
        this.freshness = freshness;
    }

    /// Authenticates, routes and handles one request. An exception becomes an error response.
    ///
    /// @param headers the response headers
    ApiResponse answer(org.eclipse.jetty.server.Request exchange, HttpFields.Mutable headers) {
        var uri = exchange.getHttpURI();
        try {
            var query = QueryParameters.parse(uri.getQuery());
            var peer = PeerCredentials.of(exchange);
            boolean stale = needsNewest(uri.getPath(), peer) && !freshness.await();
            if (stale) {
                headers.put("Warning", STALE);
            }
            var caller = ForwardedCaller.of(authentication.identify(peer), exchange.getHeaders());
            if (caller.isTrusted()) {
                ConnectionLimits.identify(exchange, caller);
            }
            return switch (table.find(exchange.getMethod(), segments(uri.getPath()))) {
                case RouteTable.Match.NoSuchPath none -> new ApiResponse.Refused(404, "not found");
                case RouteTable.Match.NoSuchMethod none ->
                        caller.isTrusted()
                                ? new ApiResponse.Refused(501, "not implemented")
                                : unauthorized();
                case RouteTable.Match.Found(var route, var parameters) ->
                        route.access().admits(caller, Request.project(query))
                                ? answer(
                                        route,
                                        new Request(exchange, peer, caller, query, parameters),
                                        stale)
                                : unauthorized();
            };
        } catch (RuntimeException e) {
            return ErrorResponses.of(e, exchange.getMethod() + " " + uri.getPath());
        }
    }

    /// Returns whether this member must catch up with the cluster's database before it handles a
    /// request. Exempts members' internal requests, which catching up may depend on, and a trusted
    /// caller's readiness check or shutdown.
    private boolean needsNewest(String path, ConnectionPeer peer) {
        return !path.startsWith(INTERNAL)
                || !(WITHOUT_DATABASE.contains(path)
                        ? authentication.identify(peer).isTrusted()
                        : authentication.identify(peer).trust() instanceof Trust.Member);
    }

    private ApiResponse answer(Route route, Request request, boolean stale) {
        if (!request.method().equals("GET")) {
            return run(route, request);
        }
        Supplier<ApiResponse> reading = () -> run(route, request);
        return limit.answer(
                request.caller(), stale ? () -> StaleReads.after(OWN_WRITES, reading) : reading);
    }

    private static ApiResponse run(Route route, Request request) {
        try {
            return request.caller().call(() -> route.handler().handle(request));
        } finally {
            request.end();
        }
    }

    private static ApiResponse unauthorized() {
        return new ApiResponse.Refused(403, "not authorized");
    }

    /// Splits the path before decoding it, so that an encoded slash stays part of a name.
    private static List<String> segments(String path) {
        return PathTemplate.segments(ContainersAlias.resolve(path)).stream()
                .map(Dispatcher::decode)
                .toList();
    }

    private static String decode(String segment) {
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ApiException(400, "Invalid request: the path is badly encoded");
        }
    }

    /// Limits the unsent responses per client, since each stays in memory until the client has read
    /// it. Unrestricted clients and raw streams are exempt.
    static final class AnswerLimit {
        /// The maximum number of unsent responses per client.
        private static final int AT_ONCE = 2;

        private final ClientPlaces places = new ClientPlaces(AT_ONCE);

        /// Runs the handler once the client is below its limit of unsent responses.
        ///
        /// @throws ApiException 429 if the wait times out
        ApiResponse answer(Caller caller, Supplier<ApiResponse> handler) {
            if (caller.isUnrestricted()) {
                return handler.get();
            }
            var place = places.take(caller);
            var answered = false;
            try {
                var answer = handler.get();
                answered =
                        answer instanceof ApiResponse.Sync
                                || answer instanceof ApiResponse.Described
                                || answer instanceof ApiResponse.Elements;
                return answered
                        ? new ApiResponse.Limited(answer, () -> places.release(caller, place))
                        : answer;
            } finally {
                if (!answered) {
                    places.release(caller, place);
                }
            }
        }
    }

    /// Reads the peer's identity from the Unix socket's credentials or the TLS session.
    private static final class PeerCredentials {
        private static final String LOCAL = ConnectionPeer.Local.class.getName();

        private PeerCredentials() {}

        static ConnectionPeer of(org.eclipse.jetty.server.Request exchange) {
            var connection = exchange.getConnectionMetaData();
            var endPoint = connection.getConnection().getEndPoint();
            if (connection.getConnector() instanceof UnixDomainServerConnector
                    || connection.getConnector() instanceof PortFileConnector) {
                // Caches the Unix socket peer on the connection, since looking up its user name
                // reads the host's user database.
                if (connection.getAttribute(LOCAL) instanceof ConnectionPeer.Local known) {
                    return known;
                }
                var local = new ConnectionPeer.Local(username(endPoint));
                connection.setAttribute(LOCAL, local);
                return local;
            }
            var session = endPoint.getSslSessionData();
            var chain = session == null ? null : session.peerCertificates();
            return new ConnectionPeer.Remote(
                    address(connection.getRemoteSocketAddress()),
                    chain == null || chain.length == 0 ? Optional.empty() : Optional.of(chain[0]));
        }

        private static String username(EndPoint endPoint) {
            try {
                if (endPoint.getTransport() instanceof SocketChannel channel) {
                    return channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
                }
            } catch (IOException | UnsupportedOperationException unknown) {
                // Falls back on an empty user name, which is only for auditing: the socket's file
                // mode has already granted access.
            }
            return "";
        }

        private static String address(java.net.SocketAddress address) {
            return address instanceof InetSocketAddress network
                    ? AddressFormat.text(network)
                    : String.valueOf(address);
        }
    }

    /// The Jetty handler of the REST API; runs each request on its own virtual thread.
    static final class Api extends Handler.Abstract.NonBlocking {
        private final Dispatcher dispatcher;
        private final ApiResponseWriter writer;
        private final Executor threads;

        Api(Dispatcher dispatcher, ApiResponseWriter writer, Executor threads) {
            this.dispatcher = dispatcher;
            this.writer = writer;
            this.threads = threads;
        }

        @Override
        public boolean handle(
                org.eclipse.jetty.server.Request request, Response response, Callback callback) {
            // Ignores the connection's idle timeout during a request, since some responses take
            // longer.
            request.addIdleTimeoutListener(timeout -> false);
            threads.execute(() -> serve(request, response, callback));
            return true;
        }

        private void serve(
                org.eclipse.jetty.server.Request request, Response response, Callback callback) {
            try {
                writer.write(
                        dispatcher.answer(request, response.getHeaders()),
                        request,
                        response,
                        callback);
            } catch (Exception | Error e) {
                // Lets Jetty abort the request: the connection is broken, or the response cannot be
                // written.
                callback.failed(e);
            }
        }
    }
}
