package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.server.http.Socket;
import dev.pileus.server.http.Socket.SocketHandler;
import dev.pileus.server.http.Socket.SocketMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Relays messages in both directions between a client's WebSocket and one to another member.
final class SocketRelay implements SocketHandler {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    /// The seconds that the other member has to complete the closing handshake.
    private static final int GOODBYE = 2;

    /// The close status that tells the other member that some of the client's data was lost.
    private static final int CUT_OFF = 1011;

    private final WebSocket far;
    private final Back back;

    private SocketRelay(WebSocket far, Back back) {
        this.far = far;
        this.back = back;
    }

    /// Connects to the other member; no message is read from it until the client is connected.
    ///
    /// @param uri the `wss://` URI on the other member
    /// @param headers the headers that identify the original caller
    /// @throws ApiException the member's 400, 403 or 404, or 500 for any other failure
    static SocketRelay to(HttpClient client, String member, URI uri, Map<String, String> headers) {
        var back = new Back();
        var builder = client.newWebSocketBuilder();
        headers.forEach(builder::header);
        try {
            return new SocketRelay(builder.buildAsync(uri, back).get(), back);
        } catch (ExecutionException e) {
            throw refusal(member, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refusal(member, e);
        }
    }

    /// Maps a failed handshake to an error by its status, since the error text is not available.
    private static ApiException refusal(String member, @Nullable Throwable cause) {
        var status =
                cause instanceof WebSocketHandshakeException refused
                        ? refused.getResponse().statusCode()
                        : 500;
        return switch (status) {
            case 403 -> new ApiException(403, "Forbidden");
            case 404 -> new ApiException(404, "not found");
            case 400 -> new ApiException(400, "Invalid request: no websocket is to be had there");
            default -> HttpForwarder.gone(member);
        };
    }

    @Override
    public void cancel() {
        far.abort();
    }

    @Override
    public void talk(Socket near) throws InterruptedException {
        var pumping = Thread.currentThread();
        back.begin(near, far);
        var ending = back.ended.thenRun(pumping::interrupt);
        try {
            pump(near);
        } catch (InterruptedException e) {
            if (!back.ended.isDone()) {
                throw e;
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new InterruptedException("the other member ends the websocket");
        } finally {
            ending.cancel(false);
            hangUp(near.isCutOff() ? CUT_OFF : WebSocket.NORMAL_CLOSURE);
        }
    }

    private void pump(Socket near)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (near.isOpen() && !back.ended.isDone()) {
            var message = near.receive(POLL_INTERVAL);
            if (message.isPresent()) {
                var sent =
                        switch (message.get()) {
                            case SocketMessage.Text(var text) -> far.sendText(text, true);
                            case SocketMessage.Binary(var bytes) -> far.sendBinary(bytes, true);
                        };
                try {
                    sent.get();
                } catch (ExecutionException refused) {
                    // The other member may have closed the websocket without reading its input.
                    back.ended.get(GOODBYE, TimeUnit.SECONDS);
                }
            } else if (near.isOpen()) {
                near.ping();
            }
        }
    }

    /// Closes gracefully, so that sent messages arrive, and aborts after a grace period.
    private void hangUp(int status) {
        var _ =
                far.sendClose(status, "")
                        .whenComplete((sent, fault) ->
                                CompletableFuture.delayedExecutor(GOODBYE, TimeUnit.SECONDS)
                                        .execute(far::abort));
    }

    /// Forwards the other member's messages to the client.
    private static final class Back implements WebSocket.Listener {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile @Nullable Socket near;
        private final StringBuilder text = new StringBuilder();
        private ByteBuffer bytes = ByteBuffer.allocate(0);

        void begin(Socket socket, WebSocket far) {
            near = socket;
            far.request(1);
        }

        private Socket near() {
            var socket = near;
            if (socket == null) {
                throw new IllegalStateException("nothing is heard before somebody talks");
            }
            return socket;
        }

        @Override
        public void onOpen(WebSocket far) {
            // Reads nothing from the other member's websocket yet; the default implementation would
            // request its first message before the client is connected.
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket far, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                pass(() -> near().sendText(text.toString()));
                text.setLength(0);
            }
            far.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket far, ByteBuffer data, boolean last) {
            bytes =
                    ByteBuffer.allocate(bytes.remaining() + data.remaining())
                            .put(bytes)
                            .put(data)
                            .flip();
            if (last) {
                var whole = bytes;
                bytes = ByteBuffer.allocate(0);
                pass(() -> near().sendBinary(whole));
            }
            far.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onPing(WebSocket far, ByteBuffer payload) {
            if (payload.equals(StandardCharsets.US_ASCII.encode(Socket.FLUSH))) {
                pass(near()::awaitRead);
                if (ended.isDone()) {
                    // Reads no further, since the JDK would answer the next ping in the client's
                    // place.
                    return null;
                }
            }
            far.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket far, int status, String reason) {
            ended.complete(true);
            return null;
        }

        @Override
        public void onError(WebSocket far, Throwable fault) {
            ended.complete(true);
        }

        private void pass(Interrupts.Work sending) {
            try {
                sending.run();
            } catch (InterruptedException gone) {
                ended.complete(true);
            }
        }
    }
}
