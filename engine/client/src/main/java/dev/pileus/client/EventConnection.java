package dev.pileus.client;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// A websocket connection that receives `/1.0/events` from one endpoint.
final class EventConnection extends WebSocketListener {
    private static final Logger LOG = LoggerFactory.getLogger(EventConnection.class);
    private static final int NORMAL_END = 1000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final Calls calls;
    private final Endpoint endpoint;
    private final ApiRequest request;
    private final EventStream.Sink sink;
    private final CompletableFuture<ClientException> end = new CompletableFuture<>();
    private volatile long openedAt;
    private volatile boolean open;

    EventConnection(Calls calls, Endpoint endpoint, ApiRequest request, EventStream.Sink sink) {
        this.calls = calls;
        this.endpoint = endpoint;
        this.request = request;
        this.sink = sink;
    }

    /// Blocks until the connection ends, and returns the reason. An interrupt closes it.
    ClientException follow() {
        try {
            // probe with a plain request first: a failed websocket handshake gives far less detail
            calls.only(endpoint).send(ApiRequest.root("GET"));
        } catch (ClientException e) {
            return e;
        }
        var socket = calls.open(endpoint, request, this);
        try {
            return end.get();
        } catch (InterruptedException e) {
            closeGracefully(socket);
            Thread.currentThread().interrupt();
            return failed(new Failure.Interrupted(), e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("The end of a stream is always a reason", e);
        }
    }

    /// Returns the time since the connection opened; zero if it never did.
    Duration lifetime() {
        return open ? Duration.ofNanos(Math.max(1, System.nanoTime() - openedAt)) : Duration.ZERO;
    }

    @Override
    public void onOpen(WebSocket socket, Response response) {
        openedAt = System.nanoTime();
        open = true;
        sink.opened(endpoint);
    }

    @Override
    public void onMessage(WebSocket socket, String text) {
        try {
            var event = Json.mapper().readValue(text, Event.class);
            if (event != null) {
                sink.received(event);
            }
        } catch (JacksonException e) {
            LOG.warn("Unreadable event from {}: {}", endpoint, e.getOriginalMessage());
        }
    }

    @Override
    public void onClosing(WebSocket socket, int code, String reason) {
        socket.close(NORMAL_END, null);
        end.complete(failed(new Failure.ConnectionLost("closed by the server: " + reason), null));
    }

    @Override
    public void onFailure(WebSocket socket, Throwable fault, @Nullable Response response) {
        end.complete(new AnswerReader(endpoint, request).explainWebSocket(fault, response));
    }

    /// Sends a close frame, waits briefly for the server's reply, then cancels the socket.
    private void closeGracefully(WebSocket socket) {
        try {
            if (open && socket.close(NORMAL_END, null)) {
                end.get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            LOG.debug("{} did not say goodbye", endpoint);
        }
        socket.cancel();
    }

    private ClientException failed(Failure failure, @Nullable Throwable cause) {
        return new ClientException(failure, endpoint, request.toString(), cause);
    }
}
