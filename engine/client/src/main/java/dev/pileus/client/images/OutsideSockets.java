package dev.pileus.client.images;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/// Creates sockets that refuse to connect to this host, since services that listen only locally may
/// trust every client. Checks the resolved address on connect, which defeats DNS rebinding.
public final class OutsideSockets extends SocketFactory {
    /// Matches a numeric last label, which marks an IP literal.
    private static final Pattern NUMBER = Pattern.compile("(^|\\.)(\\d+|0[xX]\\p{XDigit}*)\\.?$");

    OutsideSockets() {}

    /// Returns whether a host name or address is known to refer to this host, or is an ambiguous IP
    /// literal.
    static boolean isThisHost(String host) {
        try {
            var address = InetAddress.getByName(host);
            return isThisHost(address) || isNonCanonicalIpLiteral(host, address.getHostAddress());
        } catch (UnknownHostException e) {
            // Allows a name that does not resolve here, since the proxy may resolve it. An
            // ambiguous IP literal still counts as this host.
            return isNonCanonicalIpLiteral(host, "");
        }
    }

    /// Detects non-canonical IP literals such as 0177.0.0.1 and 0x7f000001, which other programs
    /// parse differently from Java.
    private static boolean isNonCanonicalIpLiteral(String host, String address) {
        return NUMBER.matcher(host).find() && !host.equals(address);
    }

    /// Returns whether an address is one of this host, or link-local.
    public static boolean isThisHost(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || isOurs(address);
    }

    private static boolean isOurs(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return true;
        }
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress endpoint, int timeout) throws IOException {
                if (endpoint instanceof InetSocketAddress to && isThisHost(to.getAddress())) {
                    throw new IOException("Images are not fetched from this host itself");
                }
                super.connect(endpoint, timeout);
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }
}
