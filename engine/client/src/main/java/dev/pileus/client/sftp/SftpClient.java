package dev.pileus.client.sftp;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A session with an instance's SFTP endpoint, the only API that writes into a file, reports all
/// mode bits, and changes the owner of a file that exists. SFTP libraries need an SSH transport, so
/// the few packets are written here: see draft-ietf-secsh-filexfer-02, and the extensions in
/// OpenSSH's `PROTOCOL`. Not thread-safe.
public final class SftpClient {
    private static final int VERSION = 3;
    private static final int FXP_INIT = 1;
    private static final int FXP_OPEN = 3;
    private static final int FXP_CLOSE = 4;
    private static final int FXP_READ = 5;
    private static final int FXP_WRITE = 6;
    private static final int FXP_LSTAT = 7;
    private static final int FXP_SETSTAT = 9;
    private static final int FXP_FSETSTAT = 10;
    private static final int FXP_REMOVE = 13;
    private static final int FXP_MKDIR = 14;
    private static final int FXP_READLINK = 19;
    private static final int FXP_SYMLINK = 20;
    private static final int FXP_STATUS = 101;
    private static final int FXP_EXTENDED = 200;
    private static final int FX_OK = 0;
    private static final int FX_EOF = 1;
    private static final int FX_NO_SUCH_FILE = 2;
    private static final int FXF_READ = 0x01;
    private static final int FXF_WRITE = 0x02;
    private static final int FXF_WRITE_CREAT_EXCL = 0x2a;
    private static final int ATTR_SIZE = 1;
    private static final int ATTR_UIDGID = 2;
    private static final int ATTR_PERMISSIONS = 4;
    private static final int ATTR_TIMES = 8;
    private static final int LONGEST_PACKET = 1 << 16;

    /// The bytes of one read or write; every server accepts this many.
    private static final int PIECE = 1 << 15;

    /// The reads or writes that are sent before their replies are awaited.
    private static final int WINDOW = 32;

    private final DataInputStream in;
    private final DataOutputStream out;
    private int sent;
    private int received;

    /// Begins a session.
    ///
    /// @param socket an upgraded connection on which nothing has been sent yet
    public SftpClient(Socket socket) throws IOException {
        in = new DataInputStream(socket.getInputStream());
        out =
                new DataOutputStream(
                        new BufferedOutputStream(socket.getOutputStream(), LONGEST_PACKET));
        packet(FXP_INIT, VERSION);
        receive();
    }

    /// Thrown when the server or a file mode check rejects a step; the message gives the reason.
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        public RefusedException(String words) {
            super(words);
        }
    }

    /// Returns whether a path is a regular file: false for a pipe, a device or a socket, which the
    /// REST API reports as files too.
    public boolean isRegularFile(String path) throws IOException {
        return request(FXP_LSTAT, path).read(SftpClient::attributes).type() == FileAttributes.FILE;
    }

    /// Renames a file atomically over another.
    public void rename(String from, String to) throws IOException {
        request(FXP_EXTENDED, "posix-rename@openssh.com", from, to);
    }

    public void makeHardLink(String path, String existing) throws IOException {
        request(FXP_EXTENDED, "hardlink@openssh.com", existing, path);
    }

    /// Returns the attributes of a path, which may be a link; empty if it does not exist.
    public Optional<FileAttributes> lstat(String path) throws IOException {
        send(FXP_LSTAT, path);
        var reply = replies().getFirst();
        return reply.status() == FX_NO_SUCH_FILE
                ? Optional.empty()
                : Optional.of(reply.checked().read(SftpClient::attributes));
    }

    public String readLink(String path) throws IOException {
        return request(FXP_READLINK, path)
                .read(names -> text(names.position(names.position() + 4)));
    }

    /// Creates a link. Servers expect the target first, contrary to the draft.
    public void makeLink(String path, String target) throws IOException {
        request(FXP_SYMLINK, target, path);
    }

    public void makeFolder(String path) throws IOException {
        request(FXP_MKDIR, path, 0);
    }

    public void remove(String path) throws IOException {
        request(FXP_REMOVE, path);
    }

    /// Sets owner, mode and time, following a link.
    public void change(String path, FileAttributes wanted) throws IOException {
        change(FXP_SETSTAT, path, wanted);
    }

    /// Sets the owner first, since that clears the setuid and setgid bits.
    private void change(int type, Object file, FileAttributes wanted) throws IOException {
        int time = (int) Math.clamp(wanted.modified().getEpochSecond(), 0, 0xffffffffL);
        request(type, file, ATTR_UIDGID, (int) wanted.uid(), (int) wanted.gid());
        request(type, file, ATTR_PERMISSIONS | ATTR_TIMES, wanted.permissions(), time, time);
    }

    /// Writes a file that must not exist, with mode 0600 until it is complete. Sets that twice,
    /// since older servers ignore the mode with which a file is opened.
    public void create(String path, InputStream content, FileAttributes wanted) throws IOException {
        try (var file = open(path, FXF_WRITE_CREAT_EXCL)) {
            request(FXP_FSETSTAT, file.handle, ATTR_PERMISSIONS, 0600);
            file.write(content, 0, wanted.size());
            change(FXP_FSETSTAT, file.handle, wanted);
        }
    }

    /// Copies a file's first `size` bytes, or all of a shorter one, to a stream.
    public void read(String path, long size, OutputStream to) throws IOException {
        try (var file = open(path, FXF_READ)) {
            long offset = 0;
            while (offset < size) {
                for (long at = offset; at < size && sent - received < WINDOW; at += PIECE) {
                    send(FXP_READ, file.handle, at, (int) Math.min(PIECE, size - at));
                }
                for (var reply : replies()) {
                    var piece =
                            reply.status() == FX_EOF
                                    ? new byte[0]
                                    : reply.checked().read(SftpClient::bytes);
                    if (piece.length == 0) {
                        return;
                    }
                    to.write(piece);
                    offset += piece.length;
                    if (piece.length < PIECE) {
                        break; // The later replies would leave a gap.
                    }
                }
            }
        }
    }

    /// Opens a file that exists, without truncating it.
    OpenFile openToWrite(String path) throws IOException {
        return open(path, FXF_WRITE);
    }

    private OpenFile open(String path, int flags) throws IOException {
        return new OpenFile(
                request(FXP_OPEN, path, flags, ATTR_PERMISSIONS, 0600).read(SftpClient::bytes));
    }

    final class OpenFile implements AutoCloseable {
        private final byte[] handle;

        OpenFile(byte[] handle) {
            this.handle = handle;
        }

        /// Fills the range from `start` to before `end` from a stream.
        void write(InputStream content, long start, long end) throws IOException {
            for (long offset = start; offset < end; offset += PIECE) {
                var piece = new byte[(int) Math.min(PIECE, end - offset)];
                new DataInputStream(content).readFully(piece);
                send(FXP_WRITE, handle, offset, piece);
                if (sent - received == WINDOW) {
                    confirm();
                }
            }
            confirm();
        }

        void truncate(long size) throws IOException {
            request(FXP_FSETSTAT, handle, ATTR_SIZE, size);
        }

        @Override
        public void close() throws IOException {
            send(FXP_CLOSE, handle);
            confirm();
        }
    }

    private static FileAttributes attributes(ByteBuffer reply) {
        int present = reply.getInt();
        long size = (present & ATTR_SIZE) == 0 ? 0 : reply.getLong();
        long owner = (present & ATTR_UIDGID) == 0 ? 0 : reply.getLong();
        int mode = (present & ATTR_PERMISSIONS) == 0 ? 0 : reply.getInt();
        long times = (present & ATTR_TIMES) == 0 ? 0 : reply.getLong();
        return new FileAttributes(
                size,
                owner >>> 32,
                owner & 0xffffffffL,
                mode,
                Instant.ofEpochSecond(times & 0xffffffffL));
    }

    private static byte[] bytes(ByteBuffer reply) {
        var bytes = new byte[Math.clamp(reply.getInt(), 0, LONGEST_PACKET)];
        reply.get(bytes);
        return bytes;
    }

    private static String text(ByteBuffer reply) {
        return new String(bytes(reply), StandardCharsets.UTF_8);
    }

    /// A reply, positioned after its request ID and status.
    ///
    /// @param status `FX_OK` also for a reply that is no status
    private record Reply(int status, ByteBuffer rest) {
        Reply checked() throws IOException {
            if (status != FX_OK) {
                throw new RefusedException(read(SftpClient::text));
            }
            return this;
        }

        <T> T read(Function<ByteBuffer, T> reader) throws IOException {
            try {
                return reader.apply(rest);
            } catch (BufferUnderflowException | IllegalArgumentException truncated) {
                throw new IOException("Truncated SFTP packet", truncated);
            }
        }
    }

    private Reply request(int type, Object... fields) throws IOException {
        send(type, fields);
        return replies().getFirst().checked();
    }

    private void confirm() throws IOException {
        for (var reply : replies()) {
            reply.checked();
        }
    }

    /// Awaits the replies to all open requests, and returns them in the order of the requests.
    private List<Reply> replies() throws IOException {
        var replies = new ArrayList<Reply>();
        while (received != sent) {
            var reply = receive();
            boolean isStatus = reply.read(ByteBuffer::get) == FXP_STATUS;
            if (reply.read(ByteBuffer::getInt) != ++received) {
                throw new IOException("SFTP reply out of order");
            }
            replies.add(isStatus ? new Reply(reply.read(ByteBuffer::getInt), reply.rest()) : reply);
        }
        return replies;
    }

    private void send(int type, Object... fields) throws IOException {
        packet(type, ++sent, fields);
    }

    /// Writes a packet of strings, byte arrays, integers and longs.
    ///
    /// @param id the request ID; the protocol version in the initial packet
    private void packet(int type, int id, Object... fields) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var body = new DataOutputStream(bytes);
        body.writeByte(type);
        body.writeInt(id);
        for (var field : fields) {
            switch (field instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : field) {
                case byte[] data -> {
                    body.writeInt(data.length);
                    body.write(data);
                }
                case Long number -> body.writeLong(number);
                default -> body.writeInt((Integer) field);
            }
        }
        out.writeInt(bytes.size());
        bytes.writeTo(out);
    }

    private Reply receive() throws IOException {
        out.flush();
        int length = in.readInt();
        if (length < 0 || length > LONGEST_PACKET) {
            throw new IOException("SFTP packet of " + Integer.toUnsignedString(length) + " bytes");
        }
        var reply = new byte[length];
        in.readFully(reply);
        return new Reply(FX_OK, ByteBuffer.wrap(reply));
    }
}
