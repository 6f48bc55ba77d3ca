package dev.pileus.database.raft.wire;

import dev.pileus.database.raft.wire.ChannelClients.PeerChannel;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// One message on a stream: length (4 bytes, of what follows), kind, call (8 bytes), content.
///
/// @param kind a request's [RequestKind] code, or [#REPLY] or [#REFUSAL]
/// @param call the sequence number, assigned by the caller, that matches a reply to its request
@SuppressWarnings("ArrayRecordComponent") // handed on once, compared never
record Frame(int kind, long call, byte[] content) {
    static final int REPLY = 0x80;
    static final int REFUSAL = 0x81;
    static final int HEADER = 1 + Long.BYTES;
    // The maximum size of a frame, in bytes; far above the size of log batches and snapshot chunks
    // (a few MB).
    static final int MAX = 32 << 20;

    static Frame read(DataInputStream in) throws IOException {
        var length = in.readInt();
        if (length < HEADER || length > MAX) {
            throw new WireException("another member sent a frame of " + length + " bytes");
        }
        var kind = in.readUnsignedByte();
        var call = in.readLong();
        var content = in.readNBytes(length - HEADER);
        if (content.length < length - HEADER) {
            throw new EOFException("the stream ended within a frame");
        }
        return new Frame(kind, call, content);
    }

    void write(DataOutputStream out) throws IOException {
        if (content.length > MAX - HEADER) {
            throw new WireException("too much for one frame: " + content.length + " bytes");
        }
        out.writeInt(HEADER + content.length);
        out.writeByte(kind);
        out.writeLong(call);
        out.write(content);
        out.flush();
    }

    /// Serializes the writes of many threads to one channel. So that a peer that stops reading
    /// cannot block them forever, a thread that times out waiting for the lock closes the channel,
    /// which also aborts the blocked write.
    static final class FrameWriter {
        private static final int BUFFER = 64 << 10;

        private final PeerChannel channel;
        private final DataOutputStream out;
        private final ReentrantLock lock = new ReentrantLock();

        FrameWriter(PeerChannel channel) {
            this.channel = channel;
            this.out = new DataOutputStream(new BufferedOutputStream(channel.out(), BUFFER));
        }

        void write(Frame frame, Duration timeout) throws IOException {
            if (!locked(timeout)) {
                channel.close();
                throw new WireException("another member does not read what it is sent");
            }
            try {
                frame.write(out);
            } finally {
                lock.unlock();
            }
        }

        private boolean locked(Duration timeout) throws WireException {
            try {
                return lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new WireException("interrupted while waiting to send", e);
            }
        }
    }
}
