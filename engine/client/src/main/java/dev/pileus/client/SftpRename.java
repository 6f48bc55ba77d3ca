package dev.pileus.client;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Renames a file of an instance, which only its SFTP endpoint can do. SFTP libraries need an SSH
/// transport, so the two packets are written here: see draft-ietf-secsh-filexfer-02, and
/// `posix-rename@openssh.com` in OpenSSH's `PROTOCOL`.
final class SftpRename {
    private static final int VERSION = 3;
    private static final int REQUEST_ID = 1;
    private static final int FXP_INIT = 1;
    private static final int FXP_STATUS = 101;
    private static final int FXP_EXTENDED = 200;
    private static final int FX_OK = 0;

    /// Type, request id and status code.
    private static final int STATUS_LENGTH = 9;

    private static final int LONGEST_PACKET = 1 << 16;

    private SftpRename() {}

    /// Renames a file atomically, replacing the one that has the new name.
    ///
    /// @param sftp a connection on which nothing has been sent yet
    /// @return false if the server refuses
    static boolean rename(Socket sftp, String from, String to) throws IOException {
        exchange(sftp, FXP_INIT, VERSION, List.of());
        var reply =
                exchange(
                        sftp,
                        FXP_EXTENDED,
                        REQUEST_ID,
                        List.of("posix-rename@openssh.com", from, to));
        return reply.remaining() >= STATUS_LENGTH
                && reply.get() == FXP_STATUS
                && reply.getInt() == REQUEST_ID
                && reply.getInt() == FX_OK;
    }

    private static ByteBuffer exchange(Socket sftp, int type, int number, List<String> texts)
            throws IOException {
        var packet = new ByteArrayOutputStream();
        var fields = new DataOutputStream(packet);
        fields.writeByte(type);
        fields.writeInt(number);
        for (var text : texts) {
            writeWithLength(fields, text.getBytes(StandardCharsets.UTF_8));
        }
        writeWithLength(new DataOutputStream(sftp.getOutputStream()), packet.toByteArray());

        var in = new DataInputStream(sftp.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > LONGEST_PACKET) {
            throw new IOException("SFTP packet of " + Integer.toUnsignedString(length) + " bytes");
        }
        var reply = new byte[length];
        in.readFully(reply);
        return ByteBuffer.wrap(reply);
    }

    private static void writeWithLength(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
    }
}
