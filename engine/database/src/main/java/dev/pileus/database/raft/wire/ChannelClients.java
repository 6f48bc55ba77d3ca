package dev.pileus.database.raft.wire;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Keeps the outgoing channels to other members, opening each on first use and after a failure.
public final class ChannelClients implements AutoCloseable {
    private final PeerTransport transport;
    private final Map<Key, Slot> slots = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public ChannelClients(PeerTransport transport) {
        this.transport = transport;
    }

    /// Sends a request to a member and returns the reply's payload.
    ///
    /// @throws WireException if the call times out, the connection is lost, or the member refuses
    public byte[] call(long member, Lane lane, RequestKind kind, byte[] content, Duration timeout)
            throws IOException {
        var slot = slots.computeIfAbsent(new Key(member, lane), Slot::new);
        return slot.link().call(kind, content, timeout);
    }

    /// Closes the channels to one member, so that the next call connects again.
    public void drop(long member) {
        for (var lane : Lane.values()) {
            var slot = slots.get(new Key(member, lane));
            if (slot != null) {
                slot.close();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        slots.values().forEach(Slot::close);
    }

    /// Selects one of two channels per member, so that heartbeats never queue behind a large reply.
    public enum Lane {
        RAFT,
        CALLS
    }

    private record Key(long member, Lane lane) {}

    private final class Slot {
        private final Key key;
        private final ReentrantLock connecting = new ReentrantLock();
        private volatile @Nullable ChannelClient link;

        Slot(Key key) {
            this.key = key;
        }

        ChannelClient link() throws IOException {
            var current = link;
            if (current != null && current.isOpen()) {
                return current;
            }
            connecting.lock();
            try {
                current = link;
                if (current != null && current.isOpen()) {
                    return current;
                }
                if (closed) {
                    throw new WireException("this member's database is closed");
                }
                var fresh = ChannelClient.open(key.member(), transport.connect(key.member()));
                link = fresh;
                if (closed) {
                    fresh.close();
                }
                return fresh;
            } finally {
                connecting.unlock();
            }
        }

        void close() {
            var current = link;
            if (current != null) {
                current.close();
            }
        }
    }

    /// Opens streams to other members. Only the transport knows addresses; the database identifies
    /// members by id, so an address change is not a membership change.
    @FunctionalInterface
    public interface PeerTransport {
        /// Connects to a member, blocking for a few seconds at most.
        ///
        /// @throws IOException if the member is unknown, unreachable or not trusted; never an
        ///   InterruptedIOException, which would end replication to that member
        PeerChannel connect(long member) throws IOException;
    }

    /// One open duplex stream to another member, already authenticated. Closing it ends reads and
    /// writes that block on it.
    public interface PeerChannel extends Closeable {
        InputStream in();

        OutputStream out();

        @Override
        void close() throws IOException;
    }
}
