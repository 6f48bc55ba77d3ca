package dev.pileus.client;

import dev.pileus.api.Operation;
import dev.pileus.base.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/// One websocket of an operation, as byte streams. Both directions are buffered within a bound, so
/// a slow side blocks the other instead of filling memory. Thread-safe, with a single reader.
final class OperationSocket implements VgaSession.Channel {
    private static final int NORMAL_END = 1000;

    /// The maximum number of messages that are queued for the reader; servers send some kilobytes
    /// in each.
    private static final int WAITING = 64;

    /// The number of unsent bytes at which a write blocks. OkHttp disconnects at 16 MiB.
    private static final int UNSENT = 1 << 20;

    private final BlockingQueue<ByteString> received = new ArrayBlockingQueue<>(WAITING);
    private final CompletableFuture<Optional<ClientException>> handshake =
            new CompletableFuture<>();
    private final InputStream input = new Input();
    private final Endpoint endpoint;
    private final ApiRequest request;
    private final Duration timeout;
    private final WebSocket socket;
    private volatile boolean over;

    /// Begins to connect. Any member proxies the websocket.
    ///
    /// @param name the key of its secret in the operation's `fds`
    OperationSocket(Calls calls, Operation operation, String name) {
        var secrets = operation.metadata().get("fds");
        endpoint = calls.transport().addresses().inOrder().getFirst();
        timeout = calls.timeouts().total();
        request =
                ApiRequest.of("GET", "operations", operation.id(), "websocket")
                        .query("secret", secrets == null ? "" : secrets.path(name).asString(""));
        socket = calls.open(endpoint, request, new Listener());
    }

    /// Waits for the handshake, which the client's total timeout limits.
    ///
    /// @throws ClientException if it fails
    OperationSocket connected() {
        try {
            var failure = handshake.get();
            if (failure.isPresent()) {
                throw failure.get();
            }
            return this;
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new ClientException(new Failure.Interrupted(), endpoint, request.toString(), e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return new Output();
    }

    /// Queues a binary message, without blocking.
    void send(byte[] bytes) {
        socket.send(ByteString.of(bytes));
    }

    /// Queues a text message, without blocking.
    void send(String text) {
        socket.send(text);
    }

    /// Returns false once the socket is closed or its input has been read to the end.
    boolean isOpen() {
        return !over;
    }

    @Override
    public void close() {
        over = true;
        received.clear();
        // the empty marker wakes a blocked reader
        received.offer(ByteString.EMPTY);
        socket.close(NORMAL_END, null);
    }

    private final class Listener extends WebSocketListener {
        @Override
        public void onOpen(WebSocket opened, Response response) {
            handshake.complete(Optional.empty());
        }

        @Override
        public void onMessage(WebSocket from, ByteString bytes) {
            take(bytes);
        }

        /// Ends the input and disconnects when the server sends the empty text message that marks
        /// the end of the stream. An exec operation runs until the client disconnects.
        @Override
        public void onMessage(WebSocket from, String text) {
            onClosing(from, NORMAL_END, "");
        }

        @Override
        public void onClosing(WebSocket from, int code, String reason) {
            take(ByteString.EMPTY);
            from.close(NORMAL_END, null);
        }

        @Override
        public void onFailure(WebSocket from, Throwable fault, @Nullable Response response) {
            handshake.complete(
                    Optional.of(
                            new AnswerReader(endpoint, request).explainWebSocket(fault, response)));
            take(ByteString.EMPTY);
        }

        private void take(ByteString bytes) {
            try {
                if (!over) {
                    received.put(bytes);
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            boolean hasRoom =
                    Retry.every(Duration.ofMillis(10))
                            .within(timeout)
                            .until(() -> over || socket.queueSize() < UNSENT);
            if (!hasRoom || !socket.send(ByteString.of(bytes, offset, length))) {
                throw new IOException("The websocket takes no more data");
            }
        }
    }

    private final class Input extends InputStream {
        private ByteString current = ByteString.EMPTY;
        private int read;

        @Override
        public int read() {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            if (length > 0 && read == current.size() && !next()) {
                return -1;
            }
            int count = Math.min(length, current.size() - read);
            current.copyInto(read, buffer, offset, count);
            read += count;
            return count;
        }

        @Override
        public int available() {
            return current.size() - read;
        }

        private boolean next() {
            if (over) {
                return false;
            }
            try {
                current = received.take();
                read = 0;
                if (current.size() == 0) {
                    over = true;
                }
                return !over;
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
