package dev.pileus.client.migration;

import dev.pileus.base.Retry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/// Passes the messages of pairs of websockets on, with their types and boundaries. A slow receiver
/// blocks the sender, so memory stays constant. Only the servers' operations tell whether the copy
/// has succeeded: they also end a complete one by dropping the connection. Thread-safe.
public final class MigrationRelay implements AutoCloseable {
    /// The number of unsent bytes at which reading pauses. OkHttp disconnects at 16 MiB.
    static final int UNSENT = 4 << 20;

    private static final int GOING_AWAY = 1001;
    private static final Retry UNTIL_DRAINED = Retry.every(Duration.ofMillis(5)).uninterruptibly();

    private final List<End> ends = new CopyOnWriteArrayList<>();
    private final AtomicLong bytes = new AtomicLong();

    MigrationRelay() {}

    /// Begins to open a websocket.
    public interface Dialer {
        WebSocket open(WebSocketListener listener);
    }

    private static final class End {
        final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
        volatile boolean closed;
    }

    /// Opens two websockets, each of which queues the other's messages until it is connected.
    void join(Dialer source, Dialer target) {
        var first = new End();
        var second = new End();
        ends.addAll(List.of(first, second));
        first.socket.complete(source.open(new Forwarder(first, second)));
        second.socket.complete(target.open(new Forwarder(second, first)));
    }

    static void disconnect(Dialer waiting) {
        waiting.open(new WebSocketListener() {}).close(GOING_AWAY, null);
    }

    /// Returns the number of bytes passed on so far, in both directions.
    public long bytes() {
        return bytes.get();
    }

    /// Drops all connections, and what has not been sent.
    @Override
    public void close() {
        for (var end : ends) {
            end.closed = true;
            end.socket.join().cancel();
        }
    }

    private final class Forwarder extends WebSocketListener {
        private final End from;
        private final End to;

        Forwarder(End from, End to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public void onMessage(WebSocket socket, ByteString message) {
            if (awaitRoom().send(message)) {
                bytes.addAndGet(message.size());
            }
        }

        @Override
        public void onMessage(WebSocket socket, String message) {
            awaitRoom().send(message);
        }

        @Override
        public void onClosing(WebSocket socket, int code, String reason) {
            socket.close(GOING_AWAY, null);
            closeAfterQueuedMessages();
        }

        @Override
        public void onFailure(WebSocket socket, Throwable fault, @Nullable Response response) {
            closeAfterQueuedMessages();
        }

        private void closeAfterQueuedMessages() {
            from.closed = true;
            to.socket.join().close(GOING_AWAY, null);
        }

        private WebSocket awaitRoom() {
            var socket = to.socket.join();
            var _ = UNTIL_DRAINED.until(() -> to.closed || socket.queueSize() < UNSENT);
            return socket;
        }
    }
}
