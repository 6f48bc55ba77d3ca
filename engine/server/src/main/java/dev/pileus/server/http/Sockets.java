package dev.pileus.server.http;

import dev.pileus.server.http.Socket.SocketHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/// Turns connections into websockets.
final class Sockets {
    /// The limit for text messages, in bytes. Binary ones are passed on in parts and have none.
    private static final long LARGEST_TEXT = 1L << 17;

    private final ServerWebSocketContainer container;
    private final Executor threads;

    private Sockets(ServerWebSocketContainer container, Executor threads) {
        this.container = container;
        this.threads = threads;
    }

    static Sockets of(Server server, Executor threads) {
        var container = ServerWebSocketContainer.ensure(server);
        // no idle timeout: our own pings detect dead peers
        container.setIdleTimeout(Duration.ZERO);
        container.setMaxBinaryMessageSize(Long.MAX_VALUE);
        container.setMaxTextMessageSize(LARGEST_TEXT);
        return new Sockets(container, threads);
    }

    void upgrade(SocketHandler handler, Request request, Response response, Callback callback) {
        var relayed = ForwardedCaller.isIn(request.getHeaders());
        var upgraded = false;
        try {
            upgraded =
                    container.upgrade(
                            (asked, answered, done) -> {
                                // no compression, as on the stock servers: messages are small
                                answered.setExtensions(List.of());
                                return new JettySocket(handler, threads, relayed);
                            },
                            request,
                            response,
                            callback);
        } finally {
            if (!upgraded) {
                handler.cancel();
            }
        }
        if (!upgraded) {
            Response.writeError(request, response, callback, 400);
        }
    }
}
