package dev.pileus.model.instances.console;

import dev.pileus.model.instances.spice.SpiceTransport;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves a SPICE transport on a unix socket. SPICE has no password here, so the socket is in a
/// directory that only this user may enter; any local user could reach a TCP port.
final class SpiceRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SpiceRelay.class);
    private static final int PIECE = 1 << 15;

    private final SpiceTransport transport;
    private final Path directory;
    private final ServerSocketChannel listener;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private SpiceRelay(SpiceTransport transport) throws IOException {
        this.transport = transport;
        directory =
                Files.createTempDirectory(
                        "pileus-",
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    }

    static SpiceRelay open(SpiceTransport transport) throws IOException {
        var relay = new SpiceRelay(transport);
        try {
            relay.listener.bind(UnixDomainSocketAddress.of(relay.socket()));
        } catch (IOException e) {
            relay.close();
            throw e;
        }
        relay.threads.execute(relay::serve);
        return relay;
    }

    Path socket() {
        return directory.resolve("spice");
    }

    /// Relays one connection, and starts the thread that accepts the next.
    private void serve() {
        try (var viewer = listener.accept()) {
            threads.execute(this::serve);
            var remote = transport.open();
            try (var _ = remote.closer()) {
                threads.execute(() -> download(remote.in(), viewer));
                var piece = ByteBuffer.allocate(PIECE);
                while (viewer.read(piece.clear()) >= 0) {
                    remote.out().write(piece.array(), 0, piece.position());
                    remote.out().flush();
                }
            }
        } catch (ClosedChannelException | RejectedExecutionException closed) {
            LOG.debug("A relayed SPICE channel was closed");
        } catch (IOException e) {
            LOG.warn("A relayed SPICE channel failed", e);
        }
    }

    private static void download(InputStream remote, SocketChannel viewer) {
        try (viewer) {
            remote.transferTo(Channels.newOutputStream(viewer));
        } catch (IOException e) {
            LOG.debug("A relayed SPICE channel has ended", e);
        }
    }

    /// Ends all connections, by interrupting their threads, and removes the socket.
    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
        Files.deleteIfExists(socket());
        Files.deleteIfExists(directory);
    }
}
