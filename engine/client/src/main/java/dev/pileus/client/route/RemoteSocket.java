package dev.pileus.client.route;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/// A daemon's unix socket on a host that is reached over ssh.
///
/// @param path absolute; empty to search the usual places
public record RemoteSocket(SshHost host, String path) {
    public static final String SCHEME = "ssh://";

    /// Lies below a device, so that no local socket can have such a path.
    private static final Path PLACEHOLDERS = Path.of("/dev/null/ssh");

    public RemoteSocket {
        if (!path.matches("(/\\P{Cntrl}+)?")) {
            throw new IllegalArgumentException("Not the absolute path of a socket: " + path);
        }
    }

    /// Parses `ssh://[USER@]HOST[:PORT][/SOCKET]`.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    public static RemoteSocket parse(String text) {
        if (!text.startsWith(SCHEME)) {
            throw new IllegalArgumentException("Not an ssh:// address");
        }
        var parts = text.substring(SCHEME.length()).split("/", 2);
        return new RemoteSocket(
                SshHost.parse(parts[0]),
                parts.length == 1 || parts[1].isEmpty() ? "" : "/" + parts[1]);
    }

    /// Returns the socket that a [#placeholder] stands for; empty for any other path.
    public static Optional<RemoteSocket> behind(Path path) {
        if (!PLACEHOLDERS.equals(path.getParent())) {
            return Optional.empty();
        }
        try {
            var bytes = HexFormat.of().parseHex(String.valueOf(path.getFileName()));
            return Optional.of(parse(new String(bytes, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException ordinaryPath) {
            return Optional.empty();
        }
    }

    /// Returns the path that stands for this socket in an endpoint. It is valid on every platform.
    public Path placeholder() {
        return PLACEHOLDERS.resolve(
                HexFormat.of().formatHex(toString().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return SCHEME + host + path;
    }
}
