package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A Unix socket of type `SOCK_SEQPACKET` that receives file descriptors, neither of which the JDK
/// offers. Calls block, and so belong on a platform thread; [#close] ends them.
public final class PacketSocket implements AutoCloseable {
    private static final short AF_UNIX = 1;
    private static final int SOCK_SEQPACKET = 5;
    private static final int SOCK_CLOEXEC = 02000000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;
    private static final int SHUT_RDWR = 2;
    private static final int BACKLOG = 128;
    private static final int LONGEST_PATH = 107;
    private static final int LONGEST_PACKET = 1024;
    private static final int MOST_DESCRIPTORS = 4;

    /// Size of `struct cmsghdr` in bytes. It begins with the length, and the descriptors follow it.
    private static final int CONTROL_HEADER = 16;

    private final Descriptor socket;

    private PacketSocket(long number) {
        socket = new Descriptor(number);
    }

    /// One message, in the host's byte order. Closing it closes its descriptors.
    public record Packet(ByteBuffer bytes, List<Descriptor> descriptors) implements AutoCloseable {
        @Override
        public void close() {
            descriptors.forEach(Descriptor::close);
        }
    }

    /// Listens at a path to which only the owner can connect, replacing an earlier socket.
    public static PacketSocket listen(Path path) throws IOException {
        if (path.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_PATH) {
            throw new ErrnoException("bind", ErrnoException.ENAMETOOLONG);
        }
        Files.deleteIfExists(path);
        var listener =
                new PacketSocket(Libc.SOCKET.call((int) AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0));
        try (var arena = Arena.ofConfined()) {
            var address = arena.allocate(Short.BYTES + LONGEST_PATH + 1, Short.BYTES);
            address.set(ValueLayout.JAVA_SHORT, 0, AF_UNIX);
            address.setString(Short.BYTES, path.toString());
            Libc.BIND.call(listener.socket.number(), address, (int) address.byteSize());
            Libc.CHMOD.call(arena.allocateFrom(path.toString()), 0600);
            Libc.LISTEN.call(listener.socket.number(), BACKLOG);
            return listener;
        } catch (IOException e) {
            listener.close();
            throw e;
        }
    }

    public PacketSocket accept() throws IOException {
        return new PacketSocket(
                socket.whileOpen(_ ->
                        Libc.ACCEPT4.call(
                                socket.number(),
                                MemorySegment.NULL,
                                MemorySegment.NULL,
                                SOCK_CLOEXEC)));
    }

    /// Waits for the next message, which has no bytes once either side has closed.
    public Packet receive() throws IOException {
        try (var arena = Arena.ofConfined()) {
            var data = arena.allocate(LONGEST_PACKET);
            var control =
                    arena.allocate(CONTROL_HEADER + MOST_DESCRIPTORS * Integer.BYTES, Long.BYTES);
            var iovec = arena.allocateFrom(ValueLayout.JAVA_LONG, data.address(), data.byteSize());
            var msghdr =
                    arena.allocateFrom(
                            ValueLayout.JAVA_LONG,
                            0,
                            0,
                            iovec.address(),
                            1,
                            control.address(),
                            control.byteSize(),
                            0);
            var length =
                    socket.whileOpen(
                            _ -> Libc.RECVMSG.call(socket.number(), msghdr, MSG_CMSG_CLOEXEC));
            var descriptors = new ArrayList<Descriptor>();
            for (long at = CONTROL_HEADER;
                    at < control.get(ValueLayout.JAVA_LONG, 0);
                    at += Integer.BYTES) {
                descriptors.add(new Descriptor(control.get(ValueLayout.JAVA_INT, at)));
            }
            var bytes = data.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
            return new Packet(
                    ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()),
                    List.copyOf(descriptors));
        }
    }

    public void send(byte[] bytes) throws IOException {
        socket.whileOpen(arena ->
                Libc.SEND.call(
                        socket.number(),
                        arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes),
                        (long) bytes.length,
                        MSG_NOSIGNAL));
    }

    @Override
    public void close() {
        try {
            socket.whileOpen(_ -> Libc.SHUTDOWN.call(socket.number(), SHUT_RDWR));
        } catch (IOException closed) {
            // Ignores the error, since no call blocks on a socket that is already closed.
        }
        socket.close();
    }
}
