package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.ErrnoException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;

/// The kernel's notifications of changes to nftables in this network namespace. Not thread-safe.
final class NftablesEvents implements AutoCloseable {
    private static final int NETLINK_NETFILTER = 12;
    private static final int NFNLGRP_NFTABLES = 7;

    /// The message type of `NFT_MSG_DELTABLE` in the subsystem `NFNL_SUBSYS_NFTABLES`.
    private static final short DELETED = 0x0a02;

    /// The message type of `NFT_MSG_DESTROYTABLE`.
    private static final short DESTROYED = 0x0a1a;

    /// The size of `struct nlmsghdr`, which begins with the message's length and type.
    private static final int HEADER = 16;

    private static final int LARGEST_DATAGRAM = 8192;

    private final Descriptor socket;
    private final MemorySegment buffer = Arena.ofAuto().allocate(LARGEST_DATAGRAM, Integer.BYTES);

    /// Subscribes, which needs `CAP_NET_ADMIN`.
    NftablesEvents() throws IOException {
        socket = Descriptor.netlinkSocket(NETLINK_NETFILTER, NFNLGRP_NFTABLES);
    }

    /// Waits for notifications, consumes all that are queued, and returns whether a table may have
    /// been deleted. Blocks in the kernel, so it belongs on a platform thread.
    boolean awaitTableDeletion(Duration timeout) throws IOException {
        var deleted = false;
        for (var millis = (int) timeout.toMillis(); socket.isReadable(millis); millis = 0) {
            try {
                deleted |= hasDeletion(socket.read(buffer));
            } catch (ErrnoException e) {
                if (e.errno() != ErrnoException.ENOBUFS) {
                    throw e;
                }
                // Assumes a deletion, since the queue has overflowed.
                deleted = true;
            }
        }
        return deleted;
    }

    private boolean hasDeletion(int length) {
        var offset = 0L;
        while (offset + HEADER <= length) {
            var type = buffer.get(ValueLayout.JAVA_SHORT, offset + Integer.BYTES);
            if (type == DELETED || type == DESTROYED) {
                return true;
            }
            long size = Math.max(HEADER, buffer.get(ValueLayout.JAVA_INT, offset));
            offset += Math.ceilDiv(size, Integer.BYTES) * Integer.BYTES;
        }
        return false;
    }

    @Override
    public void close() {
        socket.close();
    }
}
