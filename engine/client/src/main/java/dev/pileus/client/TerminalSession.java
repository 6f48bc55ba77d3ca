package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/// The input and output of an interactive command in an instance. Output is buffered within a
/// bound, so a slow reader blocks the command instead of filling memory. Thread-safe.
public final class TerminalSession implements AutoCloseable {
    private static final int NORMAL_END = 1000;

    /// The maximum number of output messages that are queued for the reader; servers send some
    /// kilobytes in each.
    private static final int WAITING = 64;

    private final BlockingQueue<ByteString> shown = new ArrayBlockingQueue<>(WAITING);
    private final WebSocket screen;
    private final WebSocket control;
    private volatile boolean over;

    private TerminalSession(Calls calls, Endpoint endpoint, Operation operation) {
        screen = calls.open(endpoint, line(operation, "0"), new Screen());
        control = calls.open(endpoint, line(operation, "control"), new WebSocketListener() {});
    }

    /// Connects the data and control websockets, which starts the command. Any member proxies them.
    static TerminalSession open(Calls calls, Operation operation) {
        var endpoint = calls.transport().addresses().inOrder().getFirst();
        return new TerminalSession(calls, endpoint, operation);
    }

    private static ApiRequest line(Operation operation, String name) {
        var secrets = operation.metadata().get("fds");
        return ApiRequest.of("GET", "operations", operation.id(), "websocket")
                .query("secret", secrets == null ? "" : secrets.path(name).asString(""));
    }

    /// Returns the raw terminal output, which ends when the command does.
    public InputStream output() {
        return new Output();
    }

    /// Queues input for the command, without blocking.
    public void write(byte[] typed) {
        screen.send(ByteString.of(typed));
    }

    /// Resizes the terminal.
    public void resize(int columns, int rows) {
        var size = Map.of("width", Integer.toString(columns), "height", Integer.toString(rows));
        control.send(
                Json.mapper().writeValueAsString(Map.of("command", "window-resize", "args", size)));
    }

    /// Returns false once the session is closed or its output has been read to the end.
    public boolean isOpen() {
        return !over;
    }

    /// Disconnects, which ends most commands.
    @Override
    public void close() {
        over = true;
        shown.clear();
        // the empty marker wakes a blocked reader
        shown.offer(ByteString.EMPTY);
        screen.close(NORMAL_END, null);
        control.close(NORMAL_END, null);
    }

    private final class Screen extends WebSocketListener {
        @Override
        public void onMessage(WebSocket socket, ByteString bytes) {
            take(bytes);
        }

        /// Ends the output and disconnects when the server sends the empty text message that marks
        /// the end of the command. The server's exec operation runs until the client disconnects.
        @Override
        public void onMessage(WebSocket socket, String text) {
            end();
            socket.close(NORMAL_END, null);
        }

        @Override
        public void onClosing(WebSocket socket, int code, String reason) {
            end();
            socket.close(NORMAL_END, null);
        }

        @Override
        public void onFailure(WebSocket socket, Throwable fault, @Nullable Response response) {
            end();
        }

        private void end() {
            if (!over) {
                take(ByteString.EMPTY);
            }
        }

        private void take(ByteString bytes) {
            try {
                if (!over) {
                    shown.put(bytes);
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final class Output extends InputStream {
        private ByteString current = ByteString.EMPTY;
        private int read;

        @Override
        public int read() {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            if (read == current.size() && !next()) {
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
                current = shown.take();
                read = 0;
                over = current.size() == 0;
                return !over;
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
