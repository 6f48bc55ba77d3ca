package dev.pileus.server.http;

import dev.pileus.base.ThisSystem;
import dev.pileus.domain.config.ListenAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;

/// The addresses of this host.
public final class HostAddresses {
    private HostAddresses() {}

    /// Returns the addresses at which a listener is reachable; a wildcard expands to all
    /// non-loopback addresses.
    static List<String> reachable(String address, int port) {
        var wanted = ListenAddress.parse(address);
        if (wanted.isPresent() && !wanted.get().isWildcard()) {
            return List.of(new ListenAddress(wanted.get().host(), Integer.toString(port)).text());
        }
        return addresses().stream()
                .filter(own -> !own.isLoopbackAddress())
                .map(own -> AddressFormat.text(new InetSocketAddress(own, port)))
                .toList();
    }

    /// Returns the addresses of all interfaces that are up, except link-local ones, which other
    /// networks cannot use. On Windows and macOS, where only a sandbox runs, returns the loopback
    /// address.
    public static List<InetAddress> addresses() {
        if (!ThisSystem.isLinux()) {
            return List.of(InetAddress.getLoopbackAddress());
        }
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(HostAddresses::isUp)
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(own -> !own.isLinkLocalAddress())
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static boolean isUp(NetworkInterface candidate) {
        try {
            return candidate.isUp();
        } catch (SocketException gone) {
            return false;
        }
    }

    /// Network addresses as the API writes them.
    static final class AddressFormat {
        private AddressFormat() {}

        /// Formats a socket address as `127.0.0.1:8443` or `[::1]:8443`.
        static String text(InetSocketAddress address) {
            var host = address.getAddress();
            if (host == null) {
                return address.getHostString() + ":" + address.getPort();
            }
            return (host instanceof Inet6Address six
                            ? "[" + text(six) + "]"
                            : host.getHostAddress())
                    + ":"
                    + address.getPort();
        }

        /// Formats an IPv6 address. Keeps its zone (`%eth0`) only if it is link-local, since the
        /// zone is an interface name of this host.
        private static String text(Inet6Address address) {
            var text = address.getHostAddress();
            var zone = text.indexOf('%');
            return zone < 0 || address.isLinkLocalAddress() ? text : text.substring(0, zone);
        }
    }
}
