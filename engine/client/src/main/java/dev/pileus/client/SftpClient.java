package dev.pileus.client;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// A single-use client of an instance's SFTP endpoint, the only API that renames files and reports
/// all mode bits. SFTP libraries need an SSH transport, so the few packets are written here: see
/// draft-ietf-secsh-filexfer-02, and `posix-rename@openssh.com` in OpenSSH's `PROTOCOL`.
final class SftpClient {
    private static final int VERSION = 3;
    private static final int FXP_INIT = 1;
    private static final int FXP_LSTAT = 7;
    private static final int FXP_SETSTAT = 9;
    private static final int FXP_STATUS = 101;
    private static final int FXP_EXTENDED = 200;
    private static final int FX_OK = 0;
    private static final int ATTR_SIZE = 1;
    private static final int ATTR_UIDGID = 2;
    private static final int ATTR_PERMISSIONS = 4;
    private static final int S_IFMT = 0170000;
    private static final int S_IFREG = 0100000;
    private static final int SETUID_SETGID = 06000;
    private static final int LONGEST_PACKET = 1 << 16;
    private static final byte[] NOTHING = {};

    private final Socket socket;

    /// Creates a client for one SFTP operation on a connection that is already upgraded.
    ///
    /// @param socket a connection on which nothing has been sent yet
    SftpClient(Socket socket) {
        this.socket = socket;
    }

    /// Thrown when the server or a file mode check rejects a step; the message gives the reason.
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String words) {
            super(words);
        }
    }

    /// Gives a file of root the owner of a regular file, and renames it atomically over that one.
    ///
    /// @return false, with the target unchanged, if the target is a mount point
    /// @throws RefusedException also if it has mode bits that Incus and LXD cannot set
    boolean replace(String target, String replacement) throws IOException {
        try {
            exchange(FXP_INIT, VERSION, NOTHING);
            var old = attributes(target);
            int mode = old.mode();
            if ((mode & S_IFMT) != S_IFREG) {
                throw new RefusedException(target + " is not a regular file");
            }
            if ((mode & SETUID_SETGID) != 0) {
                throw new RefusedException(target + " would lose its setuid or setgid bit");
            }
            if (old.owner() != 0) {
                var owner =
                        ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                                .putInt(ATTR_UIDGID)
                                .putLong(old.owner());
                request(FXP_SETSTAT, owner.array(), replacement);
            }
            return rename(replacement, target);
        } catch (BufferUnderflowException truncated) {
            throw new IOException("Truncated SFTP packet", truncated);
        }
    }

    /// Returns whether a path is a regular file: false for a pipe, a device or a socket, which the
    /// REST API reports as files too.
    boolean isRegularFile(String path) throws IOException {
        try {
            exchange(FXP_INIT, VERSION, NOTHING);
            return (attributes(path).mode() & S_IFMT) == S_IFREG;
        } catch (BufferUnderflowException truncated) {
            throw new IOException("Truncated SFTP packet", truncated);
        }
    }

    private boolean rename(String from, String to) throws IOException {
        try {
            request(FXP_EXTENDED, NOTHING, "posix-rename@openssh.com", from, to);
            return true;
        } catch (RefusedException refusal) {
            if (String.valueOf(refusal.getMessage()).contains("resource busy")) {
                return false;
            }
            throw refusal;
        }
    }

    /// The attributes of a file; 0 for those that the server leaves out.
    ///
    /// @param owner the user ID in the upper half and the group ID in the lower, as on the wire
    private record Attributes(long owner, int mode) {}

    private Attributes attributes(String path) throws IOException {
        var reply = request(FXP_LSTAT, NOTHING, path);
        int present = reply.getInt();
        if ((present & ATTR_SIZE) != 0) {
            reply.getLong();
        }
        long owner = (present & ATTR_UIDGID) == 0 ? 0 : reply.getLong();
        return new Attributes(owner, (present & ATTR_PERMISSIONS) == 0 ? 0 : reply.getInt());
    }

    /// Sends a request and returns the reply, positioned after its request ID or success status.
    private ByteBuffer request(int type, byte[] tail, String... fields) throws IOException {
        var reply = exchange(type, 0, tail, fields);
        boolean isStatus = reply.get() == FXP_STATUS;
        reply.getInt();
        if (isStatus && reply.getInt() != FX_OK) {
            var words = new byte[Math.clamp(reply.getInt(), 0, reply.remaining())];
            reply.get(words);
            throw new RefusedException(new String(words, StandardCharsets.UTF_8));
        }
        return reply;
    }

    /// Sends one SFTP packet with string fields, and returns the reply packet.
    ///
    /// @param id the request ID; the protocol version in the initial packet
    /// @param tail the bytes that follow the fields
    private ByteBuffer exchange(int type, int id, byte[] tail, String... fields)
            throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeInt(0); // for the length: a second write would wait for the ACK of the first
        out.writeByte(type);
        out.writeInt(id);
        for (var field : fields) {
            var text = field.getBytes(StandardCharsets.UTF_8);
            out.writeInt(text.length);
            out.write(text);
        }
        out.write(tail);
        var packet = bytes.toByteArray();
        ByteBuffer.wrap(packet).putInt(packet.length - Integer.BYTES);
        socket.getOutputStream().write(packet);
        return receive();
    }

    private ByteBuffer receive() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > LONGEST_PACKET) {
            throw new IOException("SFTP packet of " + Integer.toUnsignedString(length) + " bytes");
        }
        var reply = new byte[length];
        in.readFully(reply);
        return ByteBuffer.wrap(reply);
    }
}
