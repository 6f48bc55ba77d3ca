package dev.pileus.runtime.proxies;

import dev.pileus.domain.proxies.ProxyAddress.SocketPath;
import dev.pileus.domain.proxies.ProxyDevice;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Relays the TCP or Unix connections of one proxy device, with a virtual thread per direction.
final class StreamRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamRelay.class);

    /// The maximum number of concurrent connections of one proxy device, which bounds the daemon's
    /// memory and file descriptors; further connections wait.
    private static final int MOST_CONNECTIONS = 1024;

    private static final int BUFFER_BYTES = 8192;

    /// The pause after a failed `accept`, as when the daemon is out of file descriptors.
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration ENDING = Duration.ofSeconds(10);

    private final ProxyDevice device;
    private final ProxySide listening;
    private final ProxySide connecting;
    private final List<ServerSocketChannel> listeners = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Semaphore connections = new Semaphore(MOST_CONNECTIONS);

    /// The threads that accept and serve connections. Interrupting them closes the channels that
    /// they use.
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private StreamRelay(ProxyDevice device, ProxySide listening, ProxySide connecting) {
        this.device = device;
        this.listening = listening;
        this.connecting = connecting;
    }

    /// Starts a relay that listens on all of the device's sockets; if one cannot be bound, closes
    /// the others and throws.
    static StreamRelay open(ProxyDevice device, ProxySide listening, ProxySide connecting)
            throws IOException {
        var relay = new StreamRelay(device, listening, connecting);
        try {
            for (var i = 0; i < device.listen().count(); i++) {
                var index = i;
                var listener = listening.listen(device.listen(), index, device.access());
                relay.listeners.add(listener);
                relay.threads.execute(() -> relay.accept(listener, index));
            }
            return relay;
        } catch (IOException | RuntimeException e) {
            relay.close();
            throw e;
        }
    }

    private void accept(ServerSocketChannel listener, int index) {
        try {
            while (listener.isOpen()) {
                try {
                    admit(listener.accept(), index);
                } catch (IOException e) {
                    LOG.debug("Proxy {} cannot accept: {}", device.name(), e.getMessage());
                    if (closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                        return;
                    }
                }
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            LOG.trace("Proxy {} is closed", device.name());
        }
    }

    private void admit(SocketChannel client, int index) throws InterruptedException {
        try {
            connections.acquire();
            threads.execute(() -> serve(client, index));
        } catch (InterruptedException | RejectedExecutionException e) {
            ProxySide.closeQuietly(client);
            throw e;
        }
    }

    private void serve(SocketChannel client, int index) {
        try (client;
                var server = connecting.connect(device.connect(), index)) {
            if (client.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                client.setOption(StandardSocketOptions.TCP_NODELAY, true);
                // Enables keep-alive, or a client that has vanished would hold its connection slot
                // forever.
                client.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            }
            var answers = Thread.startVirtualThread(() -> copy(server, client));
            copy(client, server);
            answers.join();
        } catch (IOException | InterruptedException e) {
            LOG.debug("Proxy {} drops a connection: {}", device.name(), e.getMessage());
        } finally {
            connections.release();
        }
    }

    /// Copies one direction of a connection until end of input, then half-closes the destination;
    /// the other direction stays open.
    private static void copy(SocketChannel from, SocketChannel to) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            while (from.read(buffer.clear()) >= 0) {
                if (!write(buffer.flip(), to)) {
                    // Stops only this direction after a failed write, so that data which the peer
                    // sent before it closed is still delivered.
                    return;
                }
            }
            to.shutdownOutput();
        } catch (IOException e) {
            ProxySide.closeQuietly(from);
            ProxySide.closeQuietly(to);
        }
    }

    private static boolean write(ByteBuffer bytes, SocketChannel to) {
        try {
            while (bytes.hasRemaining()) {
                to.write(bytes);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Closes the listeners and all connections. Waits for the threads, since the kernel frees a
    /// port only when the thread that accepts on it has returned.
    @Override
    public void close() {
        closed.countDown();
        listeners.forEach(ProxySide::closeQuietly);
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(ENDING.toMillis(), TimeUnit.MILLISECONDS);
            if (device.listen() instanceof SocketPath path && !listeners.isEmpty()) {
                listening.unlink(path);
            }
        } catch (IOException e) {
            LOG.debug("The socket of proxy {} stays: {}", device.name(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
