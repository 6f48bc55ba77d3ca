package dev.pileus.model.instances.spice;

import dev.pileus.base.Deadline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/// Frames the messages of one stream, and answers those that all channels share. One thread
/// receives; any thread may send.
final class SpiceChannel {
    /// The limit for a message without a picture. The server's bandwidth test has 250 KiB.
    static final int MAX_BYTES = 1 << 20;

    private static final int HEADER_BYTES = 6;

    // from the server
    private static final int SET_ACK = 3;
    private static final int PING = 4;
    private static final int WAIT_FOR_CHANNELS = 5;
    private static final int DISCONNECTING = 6;
    private static final int NOTIFY = 7;

    // to the server
    private static final int ACK_SYNC = 1;
    private static final int ACK = 2;
    private static final int PONG = 3;

    private final SpiceTransport.Stream stream;
    private final Duration patience;
    private volatile Deadline nextBytes = Deadline.never();
    private long window;
    private long unacknowledged;

    /// Interprets the messages of one type of channel.
    interface Receiver {
        void receive(int type, SpiceBody body) throws IOException;

        /// Returns the size above which the next message is refused unread.
        default int maxBytes() {
            return MAX_BYTES;
        }
    }

    /// Wraps a stream.
    ///
    /// @param patience the longest silence within a message
    SpiceChannel(SpiceTransport.Stream stream, Duration patience) {
        this.stream = stream;
        this.patience = patience;
    }

    /// Receives messages until the stream ends or one is refused; both throw.
    void receiveAll(Receiver receiver) throws IOException {
        while (true) {
            receive(receiver);
        }
    }

    /// Waits for one message and handles it.
    void receive(Receiver receiver) throws IOException {
        // An idle channel may be silent for any time, so the first byte has no deadline.
        int first = stream.in().read();
        if (first < 0) {
            throw SpiceException.closed();
        }
        var header = read(HEADER_BYTES - 1);
        int type = first | (header.u8() << 8);
        var body = read(header.u32(), receiver.maxBytes());
        if (window > 0 && ++unacknowledged >= window) {
            unacknowledged = 0;
            send(ACK, SpiceBody.allocate(0));
        }
        switch (type) {
            case SET_ACK -> {
                send(ACK_SYNC, SpiceBody.allocate(4).putInt(body.i32()));
                window = body.u32();
                unacknowledged = 0;
            }
            case PING -> send(PONG, ByteBuffer.wrap(body.bytes(12))); // ID and time
            case DISCONNECTING -> throw SpiceException.closed();
            case WAIT_FOR_CHANNELS, NOTIFY -> {}
            default -> receiver.receive(type, body);
        }
    }

    /// Returns whether the rest of a message is overdue.
    boolean isStalled() {
        return nextBytes.passed();
    }

    /// Sends the whole of a buffer, regardless of its position.
    void send(int type, ByteBuffer body) throws IOException {
        write(frame(type, body));
    }

    static byte[] frame(int type, ByteBuffer body) {
        int size = body.capacity();
        return ByteBuffer.allocate(HEADER_BYTES + size)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) type)
                .putInt(size)
                .put(HEADER_BYTES, body, 0, size)
                .array();
    }

    void write(ByteBuffer fields) throws IOException {
        var bytes = new byte[fields.capacity()];
        fields.get(0, bytes);
        write(bytes);
    }

    synchronized void write(byte[] bytes) throws IOException {
        stream.out().write(bytes);
        stream.out().flush();
    }

    /// Reads as many bytes as the server has announced, if they are within a limit.
    SpiceBody read(long announced, int limit) throws IOException {
        if (announced > limit) {
            throw SpiceException.oversized(announced + " B");
        }
        return read((int) announced);
    }

    SpiceBody read(int size) throws IOException {
        var bytes = new byte[size];
        int filled = 0;
        while (filled < size) {
            nextBytes = Deadline.in(patience);
            int count = stream.in().read(bytes, filled, size - filled);
            if (count < 0) {
                throw SpiceException.truncated();
            }
            filled += count;
        }
        nextBytes = Deadline.never();
        return new SpiceBody(bytes);
    }
}
