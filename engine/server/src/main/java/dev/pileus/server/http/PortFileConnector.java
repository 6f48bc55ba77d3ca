package dev.pileus.server.http;

import dev.pileus.base.PortFile;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;

/// Listens on the loopback port of a [PortFile]. Jetty gets a connection only after its client has
/// sent the file's secret.
final class PortFileConnector extends ServerConnector {
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    /// Without an acceptor thread, Jetty would accept connections without calling [#accept].
    private static final int ACCEPTORS = 1;

    private final Path path;
    private final PortFile file;

    private PortFileConnector(Server server, ConnectionFactory http, Path path, SecureRandom random)
            throws IOException {
        super(server, ACCEPTORS, /* selectors= */ 1, http);
        this.path = path;
        setHost(PortFile.HOST.getHostAddress());
        setReuseAddress(false);
        setIdleTimeout(HttpServer.idle().toMillis());
        open();
        file = PortFile.create(getLocalPort(), random);
    }

    /// Starts listening on a free port, and then writes the file.
    static void listen(HttpServer server, ConnectionFactory http, Path path, SecureRandom random)
            throws IOException {
        var connector = new PortFileConnector(server.jetty(), http, path, random);
        server.add(connector);
        connector.file.write(path);
    }

    /// Deletes the file and stops listening. Open connections stay.
    void stopListening() throws IOException {
        try {
            Files.deleteIfExists(path);
        } finally {
            close();
        }
    }

    @Override
    public void accept(int acceptor) throws IOException {
        if (getTransport() instanceof ServerSocketChannel listener) {
            var channel = listener.accept();
            Thread.ofVirtual().name("port-handshake").start(() -> admit(channel));
        }
    }

    private void admit(SocketChannel channel) {
        try {
            channel.socket().setTcpNoDelay(true);
            channel.socket().setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
            file.authenticateClient(channel.socket());
            channel.configureBlocking(false);
            getSelectorManager().accept(channel);
        } catch (IOException refused) {
            IO.close(channel);
        }
    }
}
