package dev.pileus.server.http;

import dev.pileus.base.PortFile;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.SecureRandom;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;

/// Listens on the Unix socket. Any process with permission to open it has unrestricted access.
public final class UnixListener {
    private UnixListener() {}

    /// Starts listening, replacing the socket file of an earlier daemon.
    ///
    /// @param group the group that may use the socket besides the owner; empty for the owner's
    ///   group
    /// @throws IOException if the path is too long, the directory not writable, or the group
    ///   unknown
    public static void open(HttpServer server, Path socket, String group) throws IOException {
        Files.deleteIfExists(socket);
        if (PortFile.replaces(socket)) {
            if (!group.isEmpty()) {
                throw new IOException("--group is not supported on Windows");
            }
            PortFileConnector.listen(server, http(), socket, new SecureRandom());
            return;
        }
        var connector = new UnixDomainServerConnector(server.jetty(), http());
        connector.setUnixDomainPath(socket);
        connector.setIdleTimeout(HttpServer.idle().toMillis());
        try {
            server.add(connector);
        } catch (IOException e) {
            throw new IOException("cannot listen on " + socket + ": " + e.getMessage(), e);
        }
        admit(socket, group);
    }

    /// Accepts any `Host` header, which means nothing on a Unix socket. The WebSocket library of
    /// pylxd sends `localhost:None`.
    private static HttpConnectionFactory http() {
        var http = HttpServer.http();
        var configuration = http.getHttpConfiguration();
        configuration.setHttpCompliance(
                configuration
                        .getHttpCompliance()
                        .with("any host", HttpCompliance.Violation.UNSAFE_HOST_HEADER));
        return http;
    }

    private static GroupPrincipal group(String name, FileSystem files) throws IOException {
        try {
            return files.getUserPrincipalLookupService().lookupPrincipalByGroupName(name);
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException("there is no group \"" + name + "\" on this host", e);
        }
    }

    private static void admit(Path socket, String group) throws IOException {
        if (!group.isEmpty()) {
            Files.getFileAttributeView(
                            socket, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setGroup(group(group, socket.getFileSystem()));
        }
        FileModes.set(socket, "rw-rw----");
    }
}
