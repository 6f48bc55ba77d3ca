package dev.pileus.model.instances.spice;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;

/// Reads the little-endian fields of a message. Reading past its end is a [SpiceException].
final class SpiceBody {
    private final ByteBuffer bytes;

    SpiceBody(byte[] content) {
        bytes = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// Returns a zeroed buffer for the fields of a message to the server.
    static ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    int u8() throws SpiceException {
        return Byte.toUnsignedInt(take(1).get());
    }

    int u16() throws SpiceException {
        return Short.toUnsignedInt(take(2).getShort());
    }

    int i16() throws SpiceException {
        return take(2).getShort();
    }

    int i32() throws SpiceException {
        return take(4).getInt();
    }

    long u32() throws SpiceException {
        return Integer.toUnsignedLong(i32());
    }

    void skip(int count) throws SpiceException {
        take(count);
    }

    byte[] bytes(int count) throws SpiceException {
        var part = take(count);
        var copy = new byte[count];
        part.get(copy);
        return copy;
    }

    /// Returns a view of the next 32-bit pixels.
    IntBuffer pixels(long count) throws SpiceException {
        return take(count * Integer.BYTES).asIntBuffer();
    }

    /// Follows a pointer, which is an offset from the start of the message.
    void seek(long offset) throws SpiceException {
        bytes.rewind();
        take(offset);
    }

    private ByteBuffer take(long count) throws SpiceException {
        if (count < 0 || count > bytes.remaining()) {
            throw SpiceException.truncated();
        }
        var part = bytes.slice(bytes.position(), (int) count).order(ByteOrder.LITTLE_ENDIAN);
        bytes.position(bytes.position() + (int) count);
        return part;
    }
}
