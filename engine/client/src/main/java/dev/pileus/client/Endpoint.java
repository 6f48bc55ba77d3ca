package dev.pileus.client;

import dev.pileus.client.route.RemoteSocket;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// The address of a server. Its string form is accepted by [#parse].
public sealed interface Endpoint {
    int DEFAULT_PORT = HostAddress.DEFAULT_PORT;

    /// A unix socket. Any process that may open it is fully trusted.
    ///
    /// @param socket its path on this computer; for an `ssh://` address, a path that cannot exist
    record Unix(Path socket) implements Endpoint {
        /// Returns the socket on another host that this endpoint stands for, if any.
        public Optional<RemoteSocket> remote() {
            return RemoteSocket.behind(socket);
        }

        @Override
        public String toString() {
            return remote().map(RemoteSocket::toString).orElse("unix:" + socket);
        }
    }

    /// The HTTPS address of a server.
    ///
    /// @param host as in [HostAddress]
    /// @param path the URL-encoded prefix under which a reverse proxy serves the API, such as
    ///   `/incus`; usually empty
    record Https(String host, int port, String path) implements Endpoint {
        private static final Pattern URL =
                Pattern.compile("(?i:https://)?([^/?#]*)(/[^?#\\s]*)?([?#]\\S*)?");

        /// Matches the end of a URL that was copied from the API or from the server's web UI.
        private static final Pattern PAGE = Pattern.compile("/+(1\\.0|ui)(/.*)?$|/+$");

        public Https {
            host = new HostAddress(host, port).host();
            if (!path.isEmpty() && !path.startsWith("/")) {
                throw new IllegalArgumentException("A path begins with a slash: " + path);
            }
        }

        public Https(String host, int port) {
            this(host, port, "");
        }

        public HostAddress address() {
            return new HostAddress(host, port);
        }

        @Override
        public String toString() {
            return "https://" + address() + path;
        }

        private static Https parse(String text, int defaultPort) {
            var url = URL.matcher(text);
            if (!url.matches() || url.group(1).contains("@")) {
                throw new IllegalArgumentException("Not an https:// address: " + text);
            }
            var address = HostAddress.parse(url.group(1), defaultPort);
            if (address.host().contains(":") && !url.group(1).startsWith("[")) {
                // Rejects an IPv6 address without brackets, since its last group could be meant as
                // the port.
                throw new IllegalArgumentException("An IPv6 address needs brackets: " + text);
            }
            var path = url.group(2) == null ? "" : PAGE.matcher(url.group(2)).replaceFirst("");
            return new Https(address.host(), address.port(), path);
        }
    }

    /// Reads `unix:PATH`, `unix://PATH`, `https://HOST[:PORT][/PATH]` and, as tokens and
    /// `addresses` write it, `HOST[:PORT]`. The port is 8443 unless given; IPv6 addresses stand in
    /// brackets. Also reads `ssh://[USER@]HOST[:PORT][/SOCKET]`, which needs a [ClientRoute].
    ///
    /// @throws IllegalArgumentException for anything else, with a user-facing message in English
    static Endpoint parse(String text) {
        return parse(text, DEFAULT_PORT);
    }

    /// Parses a `unix:` or HTTPS address as [#parse(String)] does, but uses `defaultPort` if it has
    /// no port.
    static Endpoint parse(String text, int defaultPort) {
        var trimmed = text.strip();
        if (trimmed.startsWith("unix:")) {
            return unix(trimmed.substring("unix:".length()));
        }
        if (trimmed.startsWith(RemoteSocket.SCHEME)) {
            return new Unix(RemoteSocket.parse(trimmed).placeholder());
        }
        var scheme = trimmed.indexOf("://");
        if (scheme >= 0 && !trimmed.substring(0, scheme).equalsIgnoreCase("https")) {
            throw new IllegalArgumentException("Neither https:// nor unix: " + trimmed);
        }
        return Https.parse(trimmed, defaultPort);
    }

    private static Endpoint unix(String path) {
        var plain = path.startsWith("//") ? path.substring(2) : path;
        if (plain.isEmpty()) {
            throw new IllegalArgumentException("A unix: address needs the path of a socket");
        }
        try {
            return new Unix(Path.of(plain));
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("Not the path of a socket: " + plain, e);
        }
    }
}
