package dev.pileus.runtime.proxies;

import dev.pileus.domain.proxies.ProxyAddress;
import dev.pileus.domain.proxies.ProxyAddress.Ports;
import dev.pileus.domain.proxies.ProxyAddress.SocketPath;
import dev.pileus.domain.proxies.ProxyDevice.SocketAccess;
import dev.pileus.runtime.files.SocketFiles;
import dev.pileus.runtime.posix.NetworkNamespace;
import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens sockets on one side of a proxy device: on the host, or in a container. An index selects
/// one of an address's ports; an address with a single port ignores it. Thread-safe.
final class ProxySide implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ProxySide.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int BACKLOG = 512;

    /// Limits the threads that a container can block with a file system that never answers.
    private static final int MOST_THREADS = 16;

    private final SocketFiles files;
    private final @Nullable NetworkNamespace network;
    private final Semaphore threads = new Semaphore(MOST_THREADS);

    /// Creates the host's or a container's side of a proxy device.
    ///
    /// @param network the container's network namespace; null for the host's
    ProxySide(SocketFiles files, @Nullable NetworkNamespace network) {
        this.files = files;
        this.network = network;
    }

    ServerSocketChannel listen(ProxyAddress address, int index, SocketAccess access)
            throws IOException {
        return switch (address) {
            case SocketPath path -> asRoot(() -> files.listen(path, access));
            case Ports ports ->
                    prepared(
                            inNetwork(() ->
                                    isAny(ports)
                                            ? ServerSocketChannel.open()
                                            : ServerSocketChannel.open(family(ports))),
                            channel -> channel.bind(local(ports, index), BACKLOG));
        };
    }

    /// Deletes the file of a Unix socket whose listener is closed.
    void unlink(SocketPath path) throws IOException {
        asRoot(() -> {
            files.removeStale(path);
            return () -> {};
        });
    }

    SocketChannel connect(ProxyAddress address, int index) throws IOException {
        return switch (address) {
            case SocketPath path -> asRoot(() -> files.connect(path));
            case Ports ports ->
                    prepared(
                            inNetwork(() -> SocketChannel.open(family(ports))),
                            channel -> {
                                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                                channel.socket()
                                        .connect(remote(ports, index), (int) TIMEOUT.toMillis());
                            });
        };
    }

    DatagramChannel listenUdp(Ports ports, int index) throws IOException {
        return prepared(
                inNetwork(() ->
                        isAny(ports)
                                ? DatagramChannel.open()
                                : DatagramChannel.open(family(ports))),
                channel -> channel.bind(local(ports, index)).configureBlocking(false));
    }

    DatagramChannel connectUdp(Ports ports, int index) throws IOException {
        return prepared(
                inNetwork(() -> DatagramChannel.open(family(ports))),
                channel -> channel.connect(remote(ports, index)).configureBlocking(false));
    }

    /// Returns whether the address is a wildcard, which listens on both IPv4 and IPv6, as with
    /// Incus.
    private static boolean isAny(Ports ports) {
        return ports.address().isAnyLocalAddress();
    }

    private static ProtocolFamily family(Ports ports) {
        return ports.address() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
    }

    private static InetSocketAddress local(Ports ports, int index) {
        return new InetSocketAddress(
                ports.address(), ports.numbers().get(ports.count() == 1 ? 0 : index));
    }

    /// Returns the socket address to connect to. Replaces a wildcard with loopback, as the kernel
    /// does; Java would look up the host's name.
    private static InetSocketAddress remote(Ports ports, int index) {
        var loopback =
                InetAddress.ofLiteral(
                        ports.address() instanceof Inet4Address ? "127.0.0.1" : "::1");
        return new InetSocketAddress(
                isAny(ports) ? loopback : ports.address(), local(ports, index).getPort());
    }

    private interface Opening<T extends Closeable> {
        T open() throws IOException;
    }

    private interface Preparation<T> {
        void apply(T channel) throws IOException;
    }

    private static <T extends Closeable> T prepared(T channel, Preparation<T> preparation)
            throws IOException {
        try {
            preparation.apply(channel);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private <T extends Closeable> T inNetwork(Opening<T> opening) throws IOException {
        var namespace = network;
        if (namespace == null) {
            return opening.open();
        }
        return onOwnThread(() -> {
            namespace.enter();
            return opening.open();
        });
    }

    private <T extends Closeable> T asRoot(Opening<T> opening) throws IOException {
        return onOwnThread(() -> {
            files.rootUser().become();
            return opening.open();
        });
    }

    /// Runs the work on a new platform thread, whose namespace and identity end with it. A result
    /// that comes after the timeout is closed.
    private <T extends Closeable> T onOwnThread(Opening<T> opening) throws IOException {
        var result = new CompletableFuture<T>();
        var thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("proxy-socket")
                        .unstarted(() -> {
                            try {
                                result.complete(opening.open());
                            } catch (IOException | RuntimeException e) {
                                result.completeExceptionally(e);
                            } finally {
                                threads.release();
                            }
                        });
        try {
            if (!threads.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TimeoutException();
            }
            thread.start();
            return result.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException | InterruptedException e) {
            thread.interrupt();
            var _ = result.thenAccept(ProxySide::closeQuietly);
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("it does not answer", e);
        }
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("A socket of a proxy was not closed in order: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        if (network != null) {
            network.close();
        }
    }
}
