package dev.pileus.domain.proxies;

import dev.pileus.api.ApiException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One end of a proxy device: `tcp:ADDRESS:PORTS`, `udp:ADDRESS:PORTS` or `unix:PATH`.
public sealed interface ProxyAddress {
    /// Parses the value of `listen` or `connect`.
    ///
    /// @throws ApiException 400
    static ProxyAddress parse(String text) {
        var parts = text.split(":", 2);
        var rest = parts.length == 2 ? parts[1] : "";
        return switch (parts[0]) {
            case "tcp" -> Ports.parse(false, rest);
            case "udp" -> Ports.parse(true, rest);
            case "unix" -> SocketPath.parse(rest);
            default -> throw refused("Unknown protocol type \"%s\"".formatted(parts[0]));
        };
    }

    /// Returns the number of sockets that the address names.
    int count();

    boolean isUdp();

    private static ApiException refused(String text) {
        return new ApiException(400, text);
    }

    /// TCP or UDP ports of one IP address, in the order given.
    record Ports(boolean isUdp, InetAddress address, List<Integer> numbers)
            implements ProxyAddress {
        /// The maximum number of ports in a proxy address, since each one takes a file descriptor
        /// of the daemon.
        private static final int MOST = 16_384;

        private static final int HIGHEST = 65_535;
        private static final Pattern SHAPE =
                Pattern.compile(
                        "(|(?:\\d{1,3}\\.){3}\\d{1,3}|\\[[0-9a-fA-F.]*:[0-9a-fA-F:.]*]):([^:]*)");
        private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

        public Ports {
            numbers = List.copyOf(numbers);
        }

        @Override
        public int count() {
            return numbers.size();
        }

        private static Ports parse(boolean isUdp, String text) {
            var parts = SHAPE.matcher(text);
            if (!parts.matches()) {
                throw refused(
                        "Expected an IP address and ports, such as 127.0.0.1:80 or [::1]:80, not \"%s\""
                                .formatted(text));
            }
            var numbers = new ArrayList<Integer>();
            for (var range : parts.group(2).split(",", -1)) {
                range(range).forEach(numbers::add);
                if (numbers.size() > MOST) {
                    throw refused("A device can have %d ports at most".formatted(MOST));
                }
            }
            try {
                var address = parts.group(1).isEmpty() ? "0.0.0.0" : parts.group(1);
                return new Ports(isUdp, InetAddress.ofLiteral(address), numbers);
            } catch (IllegalArgumentException e) {
                throw refused("Not an IP address \"%s\"".formatted(parts.group(1)));
            }
        }

        private static IntStream range(String text) {
            var ends = RANGE.matcher(text);
            if (ends.matches()) {
                var first = Integer.parseInt(ends.group(1));
                var last = ends.group(2) == null ? first : Integer.parseInt(ends.group(2));
                if (first > 0 && first <= last && last <= HIGHEST) {
                    return IntStream.rangeClosed(first, last);
                }
            }
            throw refused("Invalid port or range of ports \"%s\"".formatted(text));
        }
    }

    /// The absolute path of a Unix socket.
    record SocketPath(String path) implements ProxyAddress {
        /// The maximum length in bytes of a Unix socket's file name. The kernel's path limit of 107
        /// bytes must also fit the prefix `/proc/self/fd/N/`, through which the socket is bound.
        private static final int LONGEST_NAME = 80;

        @Override
        public int count() {
            return 1;
        }

        @Override
        public boolean isUdp() {
            return false;
        }

        /// Returns the path of the socket's directory.
        public String directory() {
            return path.substring(0, path.lastIndexOf('/') + 1);
        }

        /// Returns the socket's name in its directory.
        public String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }

        private static SocketPath parse(String text) {
            if (text.startsWith("@")) {
                throw refused("Abstract Unix sockets are not supported by this server");
            }
            var socket = new SocketPath(text);
            if (!text.startsWith("/") || List.of("", ".", "..").contains(socket.name())) {
                throw refused("Expected the absolute path of a socket, not \"%s\"".formatted(text));
            }
            if (socket.name().getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
                throw refused(
                        "The name of a socket can have %d bytes at most".formatted(LONGEST_NAME));
            }
            return socket;
        }
    }
}
