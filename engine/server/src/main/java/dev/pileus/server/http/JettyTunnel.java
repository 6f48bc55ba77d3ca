package dev.pileus.server.http;

import dev.pileus.server.http.Tunnel.TunnelHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/// Adapts an upgraded Jetty connection to the blocking [Tunnel] interface.
final class JettyTunnel extends AbstractConnection implements Connection.UpgradeTo, Tunnel {
    private static final Duration IDLE = Duration.ofMinutes(2);
    private static final int BUFFER = 1 << 14;

    private final TunnelHandler handler;
    private final Executor threads;
    private final Consumer<JettyTunnel> ended;
    private final ByteBuffer received = BufferUtil.allocate(BUFFER);

    JettyTunnel(
            EndPoint endPoint,
            TunnelHandler handler,
            Executor threads,
            Consumer<JettyTunnel> ended) {
        super(endPoint, threads);
        this.handler = handler;
        this.threads = threads;
        this.ended = ended;
    }

    /// Keeps the bytes that Jetty has already read past the upgrade request.
    @Override
    public void onUpgradeTo(ByteBuffer early) {
        BufferUtil.append(received, early);
    }

    @Override
    public void onOpen() {
        super.onOpen();
        getEndPoint().setIdleTimeout(IDLE.toMillis());
        threads.execute(() -> handler.take(this));
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        super.onClose(cause);
        ended.accept(this);
    }

    @Override
    public void onFillable() {
        throw new IllegalStateException("readers of a tunnel ask for bytes themselves");
    }

    @Override
    public InputStream in() {
        return new Input();
    }

    @Override
    public OutputStream out() {
        return new Output();
    }

    @Override
    public void allowSilence(Duration timeout) {
        getEndPoint().setIdleTimeout(timeout.toMillis());
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, target.length);
            while (!received.hasRemaining()) {
                var filled = getEndPoint().fill(received);
                if (filled < 0) {
                    return -1;
                }
                if (filled == 0) {
                    awaitBytes();
                }
            }
            var count = Math.min(length, received.remaining());
            received.get(target, offset, count);
            return count;
        }

        private void awaitBytes() throws IOException {
            try (var blocker = Blocker.callback()) {
                getEndPoint().fillInterested(blocker);
                blocker.block();
            }
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try (var blocker = Blocker.callback()) {
                getEndPoint().write(blocker, ByteBuffer.wrap(bytes, offset, length));
                blocker.block();
            }
        }
    }

    /// Upgrades connections to tunnels, and closes them at shutdown, since Jetty would wait for
    /// them.
    static final class Tunnels implements AutoCloseable {
        private final Executor threads;
        private final Set<JettyTunnel> open = ConcurrentHashMap.newKeySet();

        Tunnels(Executor threads) {
            this.threads = threads;
        }

        void upgrade(
                ApiResponse.Upgrade answer, Request request, Response response, Callback callback) {
            var endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
            var tunnel = new JettyTunnel(endPoint, answer.handler(), threads, open::remove);
            open.add(tunnel);
            request.setAttribute(HttpStream.UPGRADE_CONNECTION_ATTRIBUTE, tunnel);
            response.setStatus(101);
            response.getHeaders().put(HttpHeader.UPGRADE, answer.protocol());
            response.getHeaders().put(HttpHeader.CONNECTION, HttpHeader.UPGRADE.asString());
            callback.succeeded();
        }

        @Override
        public void close() {
            open.forEach(JettyTunnel::close);
        }
    }
}
