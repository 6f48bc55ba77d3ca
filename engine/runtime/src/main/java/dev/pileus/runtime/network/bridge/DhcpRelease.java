package dev.pileus.runtime.network.bridge;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// Gives an IPv4 lease back on behalf of its client (RFC 2131), so that dnsmasq need not be
/// restarted.
final class DhcpRelease {
    private static final int SERVER_PORT = 67;
    private static final int LENGTH = 300;
    private static final int CLIENT_ADDRESS_AT = 12;
    private static final int HARDWARE_ADDRESS_AT = 28;
    private static final int OPTIONS_AT = 236;

    /// The first bytes of the DHCP message: BOOTREQUEST, hardware type Ethernet, address length 6.
    private static final byte[] HEADER = {1, 1, 6};

    private static final int MAGIC_COOKIE = 0x6382_5363;
    private static final byte[] TYPE_RELEASE = {53, 1, 7};
    private static final byte[] SERVER_IDENTIFIER = {54, 4};
    private static final byte END = (byte) 255;

    private DhcpRelease() {}

    /// Sends a DHCPRELEASE for a lease to dnsmasq, which does not answer it.
    ///
    /// @param server the IPv4 address of the bridge
    static void send(InetAddress server, LeaseFile.Entry lease) throws IOException {
        var message =
                ByteBuffer.allocate(LENGTH)
                        .put(HEADER)
                        .put(CLIENT_ADDRESS_AT, InetAddress.ofLiteral(lease.address()).getAddress())
                        .put(
                                HARDWARE_ADDRESS_AT,
                                HexFormat.ofDelimiter(":").parseHex(lease.client()))
                        .position(OPTIONS_AT)
                        .putInt(MAGIC_COOKIE)
                        .put(TYPE_RELEASE)
                        .put(SERVER_IDENTIFIER)
                        .put(server.getAddress())
                        .put(END);
        try (var socket = new DatagramSocket(0, server)) {
            socket.send(new DatagramPacket(message.array(), LENGTH, server, SERVER_PORT));
        }
    }
}
