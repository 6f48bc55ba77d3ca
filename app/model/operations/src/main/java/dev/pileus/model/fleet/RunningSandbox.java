package dev.pileus.model.fleet;

import dev.pileus.base.PortFile;
import dev.pileus.base.SandboxLocation;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds a sandbox that is running. A stopped one is no cluster to watch.
public final class RunningSandbox {
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 5000;

    private RunningSandbox() {}

    /// Looks in the default directory. Blocks on file I/O.
    public static Optional<Path> ofThisUser() {
        return in(SandboxLocation.ofThisUser());
    }

    /// Returns the socket of the first member that listens.
    static Optional<Path> in(Path folder) {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> folder.resolve("m" + number))
                .takeWhile(Files::isDirectory)
                .map(member -> member.resolve("unix.socket"))
                .filter(RunningSandbox::listens)
                .findFirst();
    }

    /// Connects, since the file of a socket outlasts a reboot.
    private static boolean listens(Path socket) {
        return PortFile.replaces(socket) ? listensOnPort(socket) : listensOnSocket(socket);
    }

    private static boolean listensOnPort(Path path) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            var file = PortFile.read(path);
            socket.connect(file.address(), HANDSHAKE_TIMEOUT_MILLIS);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
            file.authenticateServer(socket);
            return true;
        } catch (IOException stopped) {
            return false;
        }
    }

    private static boolean listensOnSocket(Path socket) {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return true;
        } catch (IOException stopped) {
            return false;
        }
    }
}
