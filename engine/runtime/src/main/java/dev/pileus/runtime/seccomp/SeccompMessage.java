package dev.pileus.runtime.seccomp;

import dev.pileus.runtime.posix.PacketSocket;
import dev.pileus.runtime.posix.SuspendedThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/// An intercepted call as an LXC monitor forwards it: liblxc's `seccomp_notify_proxy_msg`, then the
/// kernel's `seccomp_notif` and `seccomp_notif_resp`. The reply is the same with the last filled
/// in.
final class SeccompMessage {
    private static final int INIT_PID = 12;
    private static final int REQUEST_SIZE = 16;
    private static final int RESPONSE_SIZE = 18;
    private static final int REQUEST = 32;
    private static final int NUMBER = REQUEST + 16;
    private static final int ARCHITECTURE = REQUEST + 20;
    private static final int ARGUMENTS = REQUEST + 32;
    private static final int SHORTEST = REQUEST + 80 + 24;
    private static final int FLAG_CONTINUE = 1;

    private final ByteBuffer bytes;
    private final SuspendedThread caller;

    SeccompMessage(PacketSocket.Packet packet) throws IOException {
        bytes = packet.bytes();
        var files = packet.descriptors();
        if (bytes.limit() < SHORTEST || files.size() != 3) {
            throw new IOException("liblxc has sent a message of an unknown format");
        }
        caller =
                new SuspendedThread(
                        files.get(0), files.get(1), files.get(2), bytes.getLong(REQUEST));
    }

    SuspendedThread caller() {
        return caller;
    }

    /// Returns the `/proc` directory of the container's init process.
    Path init() {
        return Path.of("/proc", Integer.toString(bytes.getInt(INIT_PID)));
    }

    Optional<Syscall> syscall() {
        return Syscall.of(bytes.getInt(ARCHITECTURE), bytes.getInt(NUMBER));
    }

    long argument(int index) {
        return bytes.getLong(ARGUMENTS + index * Long.BYTES);
    }

    /// Returns the reply that ends the call with an error number, or with success for 0.
    byte[] result(int errno) {
        return reply(errno, 0);
    }

    /// Returns the reply that lets the kernel run the call with the caller's own rights.
    byte[] passOn() {
        return reply(0, FLAG_CONTINUE);
    }

    private byte[] reply(int errno, int flags) {
        var response = REQUEST + bytes.getShort(REQUEST_SIZE);
        var reply = new byte[response + bytes.getShort(RESPONSE_SIZE)];
        bytes.get(0, reply);
        ByteBuffer.wrap(reply)
                .order(bytes.order())
                .position(response)
                .putLong(caller.call())
                .putLong(0)
                .putInt(-errno)
                .putInt(flags);
        return reply;
    }
}
