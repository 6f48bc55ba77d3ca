package dev.pileus.cloud.wire;

import dev.pileus.base.Retry;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.trust.ClientIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Accepts TLS connections, and limits those that are not yet authenticated. Thread-safe.
public final class TlsAcceptor implements AutoCloseable {
    static final int HANDSHAKES = 64;
    static final int HANDSHAKES_PER_ADDRESS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(TlsAcceptor.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    private final ServerSocket listener;
    private final ClientIdentity identity;
    private final Set<Socket> handshakes = new HashSet<>();
    private final Set<Socket> connections = new HashSet<>();
    private volatile @Nullable Thread accepting;

    /// Authenticates a peer, on the connection's thread.
    public interface Gate {
        /// Authenticates the peer, and returns the task that serves it; empty if it is refused. The
        /// connection is closed afterwards.
        Optional<Runnable> admit(TlsConnection connection) throws IOException;
    }

    private TlsAcceptor(ServerSocket listener, ClientIdentity identity) {
        this.listener = listener;
        this.identity = identity;
    }

    /// Binds the listening TCP port, without accepting connections yet.
    ///
    /// @param address empty for all of this computer's
    /// @param port 0 for any free one
    /// @throws CloudException if that fails
    public static TlsAcceptor bind(String address, int port, ClientIdentity identity) {
        try {
            var local =
                    address.isEmpty()
                            ? new InetSocketAddress(port)
                            : new InetSocketAddress(address, port);
            var listener = new ServerSocket();
            try {
                listener.bind(local);
            } catch (IOException e) {
                listener.close();
                throw e;
            }
            return new TlsAcceptor(listener, identity);
        } catch (IOException | IllegalArgumentException e) {
            var reason = String.valueOf(e.getMessage());
            throw new CloudException(
                    Notice.error("session.listen.failed", String.valueOf(port), reason), e);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Starts accepting connections in the background, and returns at once.
    public void start(Gate gate) {
        accepting = Thread.ofVirtual().name("cloud-acceptor").start(() -> accept(gate));
    }

    /// Closes the listening port, but keeps established connections open.
    public void stopListening() {
        closeQuietly(listener);
        var thread = accepting;
        try {
            // Waits for the accepting thread: the port stays bound until a blocked `accept` has
            // returned.
            if (thread != null) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopListening();
        synchronized (this) {
            connections.forEach(TlsAcceptor::closeQuietly);
        }
    }

    private void accept(Gate gate) {
        while (!listener.isClosed()) {
            try {
                var socket = listener.accept();
                if (register(socket)) {
                    Thread.ofVirtual().name("cloud-connection").start(() -> serve(socket, gate));
                } else {
                    socket.close();
                }
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    LOG.warn("Cannot accept on port {}: {}", port(), e.toString());
                    Retry.pause(PAUSE_AFTER_FAILURE);
                }
            }
        }
    }

    private synchronized boolean register(Socket socket) {
        long fromThere =
                handshakes.stream()
                        .filter(other -> other.getInetAddress().equals(socket.getInetAddress()))
                        .count();
        if (listener.isClosed()
                || handshakes.size() >= HANDSHAKES
                || fromThere >= HANDSHAKES_PER_ADDRESS) {
            return false;
        }
        handshakes.add(socket);
        connections.add(socket);
        return true;
    }

    private void serve(Socket socket, Gate gate) {
        try {
            var connection = TlsConnection.secure(socket, identity, false);
            try (var _ = connection.channel()) {
                var session = gate.admit(connection);
                endHandshake(socket);
                session.ifPresent(Runnable::run);
            }
        } catch (IOException e) {
            LOG.debug("No handshake with {}: {}", socket.getInetAddress(), e.toString());
        } catch (RuntimeException e) {
            LOG.warn("The connection from {} has failed", socket.getInetAddress(), e);
        } finally {
            forget(socket);
        }
    }

    private synchronized void endHandshake(Socket socket) {
        handshakes.remove(socket);
    }

    private synchronized void forget(Socket socket) {
        handshakes.remove(socket);
        connections.remove(socket);
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close a socket", e);
        }
    }
}
