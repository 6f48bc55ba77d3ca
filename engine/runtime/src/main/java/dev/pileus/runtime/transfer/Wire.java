package dev.pileus.runtime.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;

/// The encoding that differences and indexes share: a magic number, a version, the fields, and a
/// CRC-32C of all that.
final class Wire {
    /// The unit in which the contents of files are compared and sent, in bytes.
    static final int CHUNK = 1 << 17;

    /// The size of the smallest hole, in bytes.
    static final int PAGE = 4096;

    /// The deepest nesting of directories; each level holds a descriptor and stack frames.
    static final int DEEPEST = 2048;

    private static final int VERSION = 1;
    private static final byte[] ZEROS = new byte[CHUNK];

    /// The maximum length of a string in bytes; enough for the path of a hard link in the deepest
    /// directory.
    private static final int LONGEST_TEXT = 1 << 20;

    private Wire() {}

    static IOException damaged() {
        return new IOException("the stream is damaged");
    }

    static boolean isZero(byte[] chunk, int from, int to) {
        return Arrays.equals(chunk, from, to, ZEROS, from, to);
    }

    static void checkDepth(int depth) throws IOException {
        if (depth > DEEPEST) {
            throw new IOException("directories are nested more than " + DEEPEST + " deep");
        }
    }

    /// Writes a difference or index stream with its header and checksum. The owner of the
    /// underlying stream closes it.
    static final class Output extends DataOutputStream {
        private final ChecksumBuffers.Writing buffer;

        Output(OutputStream stream, int magic) throws IOException {
            this(new ChecksumBuffers.Writing(stream));
            writeInt(magic);
            writeByte(VERSION);
        }

        private Output(ChecksumBuffers.Writing buffer) {
            super(buffer);
            this.buffer = buffer;
        }

        void end() throws IOException {
            writeInt(buffer.checksum());
            flush();
        }
    }

    /// Reads a difference or index stream, and verifies its magic number, version and checksum.
    static final class Input extends DataInputStream {
        private final ChecksumBuffers.Reading buffer;

        Input(InputStream stream, int magic) throws IOException {
            this(new ChecksumBuffers.Reading(stream));
            if (readInt() != magic) {
                throw damaged();
            }
            var version = readUnsignedByte();
            if (version != VERSION) {
                throw new IOException(
                        "the stream has format %d, and this member reads %d"
                                .formatted(version, VERSION));
            }
        }

        private Input(ChecksumBuffers.Reading buffer) {
            super(buffer);
            this.buffer = buffer;
        }

        /// Checks the checksum, and that nothing follows it.
        void end() throws IOException {
            var expected = buffer.checksum();
            if (readInt() != expected || read() >= 0) {
                throw damaged();
            }
        }
    }

    static void writeText(DataOutputStream output, String text) throws IOException {
        output.writeInt(text.length());
        output.write(text.getBytes(ISO_8859_1));
    }

    static String readText(DataInputStream input) throws IOException {
        var bytes = new byte[readCount(input, LONGEST_TEXT)];
        input.readFully(bytes);
        return new String(bytes, ISO_8859_1);
    }

    static int readCount(DataInputStream input, int most) throws IOException {
        var count = input.readInt();
        if (count < 0 || count > most) {
            throw damaged();
        }
        return count;
    }

    @SuppressWarnings("EnumOrdinal") // the enums state that their order is part of the format
    static void writeConstant(DataOutputStream output, Enum<?> constant) throws IOException {
        output.writeByte(constant.ordinal());
    }

    static <E extends Enum<E>> E readConstant(DataInputStream input, E[] constants)
            throws IOException {
        var ordinal = input.readUnsignedByte();
        if (ordinal >= constants.length) {
            throw damaged();
        }
        return constants[ordinal];
    }

    static void writeTime(DataOutputStream output, Timestamp time) throws IOException {
        output.writeLong(time.seconds());
        output.writeInt(time.nanos());
    }

    static Timestamp readTime(DataInputStream input) throws IOException {
        return new Timestamp(input.readLong(), input.readInt());
    }
}
