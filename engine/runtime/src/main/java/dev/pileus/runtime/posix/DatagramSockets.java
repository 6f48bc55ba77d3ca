package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/// Opens the datagram sockets of address families that Java lacks.
final class DatagramSockets {
    private static final short AF_UNIX = 1;
    private static final short AF_NETLINK = 16;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 02000000;

    /// The size of `struct sockaddr_nl`, whose last field is the mask of groups.
    private static final int NETLINK_ADDRESS = 12;

    private DatagramSockets() {}

    /// Connects to a Unix socket.
    ///
    /// @param name a path, or `@` and a name in the abstract namespace
    static Descriptor connect(String name) throws IOException {
        var path = name.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        var address = address(AF_UNIX, Short.BYTES + path.length).put(path);
        return open(address, 0, Libc.CONNECT);
    }

    /// Subscribes to a multicast group, from 1 to 32, of a netlink protocol.
    static Descriptor subscribe(int protocol, int group) throws IOException {
        var address =
                address(AF_NETLINK, NETLINK_ADDRESS)
                        .putInt(NETLINK_ADDRESS - Integer.BYTES, 1 << (group - 1));
        return open(address, protocol, Libc.BIND);
    }

    private static ByteBuffer address(short family, int size) {
        return ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder()).putShort(family);
    }

    private static Descriptor open(ByteBuffer address, int protocol, Libc attach)
            throws IOException {
        int family = address.getShort(0);
        var socket = new Descriptor(Libc.SOCKET.call(family, SOCK_DGRAM | SOCK_CLOEXEC, protocol));
        try {
            attach.call(
                    socket.number(), MemorySegment.ofBuffer(address.clear()), address.capacity());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
