package dev.pileus.server.sftp;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// An SFTP request packet, whose fields are read in order.
final class SftpMessage {
    /// The maximum size of an SFTP packet in bytes; a little more than the largest block of data
    /// that clients send.
    private static final int LARGEST = (1 << 18) + (1 << 14);

    private final int type;
    private final ByteBuffer rest;

    private SftpMessage(int type, ByteBuffer rest) {
        this.type = type;
        this.rest = rest;
    }

    /// Reads the next packet, or returns empty at the end of the stream.
    static Optional<SftpMessage> read(DataInputStream in) throws IOException {
        var first = in.read();
        if (first < 0) {
            return Optional.empty();
        }
        var length =
                first << 24
                        | in.readUnsignedByte() << 16
                        | in.readUnsignedByte() << 8
                        | in.readUnsignedByte();
        if (length < 1 || length > LARGEST) {
            throw new IOException("a message of " + length + " bytes");
        }
        var type = in.readUnsignedByte();
        // allocates as bytes arrive, rather than trusting the declared length
        var content = in.readNBytes(length - 1);
        if (content.length < length - 1) {
            throw new IOException("a message ends early");
        }
        return Optional.of(new SftpMessage(type, ByteBuffer.wrap(content)));
    }

    int type() {
        return type;
    }

    int number() throws IOException {
        return require(rest::getInt);
    }

    long longNumber() throws IOException {
        return require(rest::getLong);
    }

    String text() throws IOException {
        return StandardCharsets.UTF_8.decode(bytes()).toString();
    }

    ByteBuffer bytes() throws IOException {
        return require(() -> {
            var length = rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                throw new BufferUnderflowException();
            }
            var bytes = rest.slice(rest.position(), length);
            rest.position(rest.position() + length);
            return bytes;
        });
    }

    private static <T> T require(java.util.function.Supplier<T> part) throws IOException {
        try {
            return part.get();
        } catch (BufferUnderflowException e) {
            throw new IOException("a message ends early", e);
        }
    }

    /// The SFTP packet types and status codes.
    static final class PacketType {
        static final int INIT = 1;
        static final int VERSION = 2;
        static final int OPEN = 3;
        static final int CLOSE = 4;
        static final int READ = 5;
        static final int WRITE = 6;
        static final int LSTAT = 7;
        static final int FSTAT = 8;
        static final int SETSTAT = 9;
        static final int FSETSTAT = 10;
        static final int OPENDIR = 11;
        static final int READDIR = 12;
        static final int REMOVE = 13;
        static final int MKDIR = 14;
        static final int RMDIR = 15;
        static final int REALPATH = 16;
        static final int STAT = 17;
        static final int RENAME = 18;
        static final int READLINK = 19;
        static final int SYMLINK = 20;
        static final int STATUS = 101;
        static final int HANDLE = 102;
        static final int DATA = 103;
        static final int NAME = 104;
        static final int ATTRS = 105;
        static final int EXTENDED = 200;

        static final int OK = 0;
        static final int EOF = 1;
        static final int NO_SUCH_FILE = 2;
        static final int PERMISSION_DENIED = 3;
        static final int FAILURE = 4;
        static final int UNSUPPORTED = 8;

        private PacketType() {}
    }
}
