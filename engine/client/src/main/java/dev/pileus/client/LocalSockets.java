package dev.pileus.client;

import dev.pileus.base.PortFile;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import org.newsclub.net.unix.AFUNIXSocketFactory;

/// Creates sockets that connect to a Unix socket or through a [PortFile], whatever address they are
/// given.
final class LocalSockets extends UnconnectedSockets {
    private final Path path;

    LocalSockets(Path path) {
        this.path = path;
    }

    @Override
    public Socket createSocket() throws IOException {
        return PortFile.replaces(path)
                ? new PortSocket()
                : new AFUNIXSocketFactory.FactoryArg(path.toString()).createSocket();
    }

    private final class PortSocket extends Socket {
        PortSocket() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public void connect(SocketAddress ignored, int timeout) throws IOException {
            var file = PortFile.read(path);
            super.connect(file.address(), timeout);
            setTcpNoDelay(true);
            var readTimeout = getSoTimeout();
            setSoTimeout(timeout);
            file.authenticateServer(this);
            setSoTimeout(readTimeout);
        }
    }
}
