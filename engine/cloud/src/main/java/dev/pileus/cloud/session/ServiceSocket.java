package dev.pileus.cloud.session;

import dev.pileus.base.DurableFiles;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.FrameChannel;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The unix socket of `cloud serve`. It follows the group and mode of the daemon's socket, so that
/// it admits the same users; until the daemon's socket exists, it admits only its owner.
final class ServiceSocket implements AutoCloseable {
    static final String NAME = "cloud.socket";
    private static final Logger LOG = LoggerFactory.getLogger(ServiceSocket.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final Path daemonSocket;
    private final Path path;
    private final ServerSocketChannel listener;
    private final Set<FrameChannel> connections = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    private ServiceSocket(Path daemonSocket) throws IOException {
        this.daemonSocket = daemonSocket;
        path = beside(daemonSocket);
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            bindPrivately();
            copyAccess();
        } catch (IOException e) {
            listener.close();
            throw e;
        }
    }

    static Path beside(Path daemonSocket) {
        return daemonSocket.resolveSibling(NAME);
    }

    /// Creates the socket, and replaces one that an earlier run has left.
    ///
    /// @throws CloudException if that fails
    static ServiceSocket bind(Path daemonSocket) {
        try {
            return new ServiceSocket(daemonSocket);
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error(
                            "session.socket.failed", beside(daemonSocket).toString(), e.toString()),
                    e);
        }
    }

    /// Starts accepting connections in the background, and returns at once.
    ///
    /// @param handler serves one connection on its own thread; the channel is closed afterwards
    void start(Consumer<FrameChannel> handler) {
        Thread.ofVirtual().name("cloud-socket").start(() -> accept(handler));
        Thread.ofVirtual().name("cloud-socket-access").start(this::followAccess);
    }

    @Override
    public synchronized void close() {
        if (closed.getCount() == 0) {
            return;
        }
        closed.countDown();
        connections.forEach(FrameChannel::close);
        try {
            listener.close();
            Files.deleteIfExists(path);
        } catch (IOException e) {
            LOG.warn("Cannot remove {}: {}", path, e.toString());
        }
    }

    /// Binds the socket in a private folder and moves it into place with mode 0600, since a new
    /// socket has whatever mode the umask leaves.
    private void bindPrivately() throws IOException {
        var folder = daemonSocket.resolveSibling(".cloud");
        var draft = folder.resolve("new");
        Files.deleteIfExists(draft);
        Files.deleteIfExists(folder);
        Files.createDirectory(
                folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        listener.bind(UnixDomainSocketAddress.of(draft));
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------"));
        DurableFiles.rename(draft, path);
        Files.delete(folder);
    }

    private void copyAccess() throws IOException {
        PosixFileAttributes wanted;
        try {
            wanted = Files.readAttributes(daemonSocket, PosixFileAttributes.class);
        } catch (NoSuchFileException daemonIsDown) {
            return;
        }
        var own = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        var present = own.readAttributes();
        if (!present.group().equals(wanted.group())
                || !present.permissions().equals(wanted.permissions())) {
            own.setPermissions(PosixFilePermissions.fromString("rw-------"));
            own.setGroup(wanted.group());
            own.setPermissions(wanted.permissions());
        }
    }

    private void followAccess() {
        while (pause()) {
            try {
                copyAccess();
            } catch (IOException e) {
                LOG.debug("Cannot give {} the mode of {}", path, daemonSocket, e);
            }
        }
    }

    private void accept(Consumer<FrameChannel> handler) {
        while (listener.isOpen()) {
            try {
                var socket = listener.accept();
                Thread.ofVirtual().name("cloud-connection").start(() -> serve(socket, handler));
            } catch (IOException e) {
                if (pause()) {
                    LOG.warn("Cannot accept on {}: {}", path, e.toString());
                }
            }
        }
    }

    private void serve(SocketChannel socket, Consumer<FrameChannel> handler) {
        var channel = FrameChannel.over(socket);
        connections.add(channel);
        try (channel) {
            if (closed.getCount() > 0) {
                handler.accept(channel);
            }
        } finally {
            connections.remove(channel);
        }
    }

    /// Waits for the check interval, and returns whether the socket is still open.
    private boolean pause() {
        try {
            return !closed.await(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
