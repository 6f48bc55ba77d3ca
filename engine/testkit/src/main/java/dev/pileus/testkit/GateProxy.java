package dev.pileus.testkit;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Relays a daemon's unix socket, and holds chosen requests before the daemon has all of them.
public final class GateProxy implements AutoCloseable {
    private final Path daemon;
    private final ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final List<Gate> gates = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();

    private volatile Predicate<String> admitted = _ -> true;
    private volatile UnaryOperator<String> answers = UnaryOperator.identity();

    /// Holds one request until the test passes or drops it.
    public static final class Gate {
        private final Pattern request;
        private final AtomicBoolean reached = new AtomicBoolean();
        private final CompletableFuture<Boolean> passes = new CompletableFuture<>();

        private Gate(String request) {
            this.request = Pattern.compile(request, Pattern.DOTALL);
        }

        /// Blocks if this is the awaited request, and returns whether it may go on.
        private boolean admits(String text) {
            return !request.matcher(text).find() || reached.getAndSet(true) || passes.join();
        }

        public boolean isReached() {
            return reached.get();
        }

        public void pass() {
            passes.complete(true);
        }

        public void drop() {
            passes.complete(false);
        }
    }

    public GateProxy(Path socket, Path daemon) throws IOException {
        this.daemon = daemon;
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /// Holds the next request in whose line, headers and body a regular expression is found.
    public Gate hold(String request) {
        var gate = new Gate(request);
        gates.add(gate);
        return gate;
    }

    /// Shows the first line of each request to a filter, which drops the connection by returning
    /// false. The filter may block.
    public void admit(Predicate<String> filter) {
        admitted = filter;
    }

    /// Changes the daemon's answers, piece by piece.
    public void rewriteAnswers(UnaryOperator<String> change) {
        answers = change;
    }

    /// Returns whether the daemon has finished with every request that has been relayed.
    public boolean isIdle() {
        return connections.get() == 0;
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                connections.incrementAndGet();
                Thread.ofPlatform().daemon().start(() -> relay(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void relay(SocketChannel client) {
        try (client;
                var server = SocketChannel.open(UnixDomainSocketAddress.of(daemon))) {
            var request = new ByteArrayOutputStream();
            Thread.ofPlatform().daemon().start(() -> forward(client, server, request));
            var bytes = ByteBuffer.allocate(1 << 16);
            while (server.read(bytes.clear()) >= 0) {
                request.reset();
                var piece = StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
                client.write(StandardCharsets.ISO_8859_1.encode(answers.apply(piece)));
            }
        } catch (IOException ended) {
            // One side has gone.
        } finally {
            connections.decrementAndGet();
        }
    }

    /// @param request what the client has sent since the daemon's last answer
    private void forward(
            SocketChannel client, SocketChannel server, ByteArrayOutputStream request) {
        try (Closeable _ = server::shutdownOutput) {
            var bytes = ByteBuffer.allocate(1 << 16);
            // LXD 5.0 accepts no other connection until it has the first eight bytes of this one.
            for (bytes.limit(8); client.read(bytes) >= 0; bytes.clear()) {
                request.write(bytes.array(), 0, bytes.position());
                var text = request.toString(StandardCharsets.ISO_8859_1);
                int lineEnd = text.indexOf(" HTTP/1.1\r\n");
                boolean isNew =
                        lineEnd >= 0
                                && lineEnd + " HTTP/1.1\r\n".length()
                                        > text.length() - bytes.position();
                if ((isNew && !admitted.test(text.substring(0, lineEnd)))
                        || !gates.stream().allMatch(gate -> gate.admits(text))) {
                    return;
                }
                server.write(bytes.flip());
            }
        } catch (IOException ended) {
            // One side has gone.
        }
    }

    @Override
    public void close() throws IOException {
        gates.forEach(Gate::drop);
        listener.close();
    }
}
