package dev.pileus.cloud.wire;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.pileus.cloud.CloudException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// An authenticated connection with heartbeats. Thread-safe.
///
/// Only a dedicated writer thread writes, since interrupting a caller in a write would close the
/// socket for all other calls.
final class MessageLink {
    private static final byte[] EMPTY_FRAME = {};

    private final FrameChannel channel;
    private final Heartbeat heartbeat;
    private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();
    private final AtomicInteger silentIntervals = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);

    MessageLink(FrameChannel channel, Heartbeat heartbeat) {
        this.channel = channel;
        this.heartbeat = heartbeat;
        channel.endHandshake();
    }

    /// Queues a message.
    ///
    /// @throws CloudException if the peer would refuse it for its size
    void send(Object message) {
        var frame = WireJson.MAPPER.writeValueAsBytes(message);
        if (frame.length > FrameChannel.CALL_LIMIT) {
            throw CloudException.of("session.call.tooLarge", frame.length, FrameChannel.CALL_LIMIT);
        }
        outgoing.add(frame);
    }

    /// Sends queued messages and passes incoming ones to the receiver, until the connection ends.
    ///
    /// @return why it has ended
    <T> IOException run(Class<T> type, Consumer<T> receiver) {
        Thread.ofVirtual().name("cloud-writer").start(this::write);
        Thread.ofVirtual().name("cloud-heartbeat").start(this::watch);
        try {
            while (true) {
                var frame = channel.readFrame(FrameChannel.CALL_LIMIT);
                silentIntervals.set(0);
                if (frame.length > 0) {
                    receiver.accept(FrameChannel.parse(frame, type));
                }
            }
        } catch (IOException e) {
            return e;
        } finally {
            close();
        }
    }

    /// Waits up to the limit for the peer to close the connection, so that no queued message is
    /// lost, then closes it.
    void closeWithin(Duration limit) {
        try {
            var _ = closed.await(limit.toMillis(), MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    void close() {
        closed.countDown();
        channel.close();
        outgoing.add(EMPTY_FRAME);
    }

    private void write() {
        try {
            while (closed.getCount() > 0) {
                var frame = outgoing.poll(heartbeat.interval().toMillis(), MILLISECONDS);
                channel.writeFrame(Objects.requireNonNullElse(frame, EMPTY_FRAME));
            }
        } catch (IOException | InterruptedException e) {
            close();
        }
    }

    private void watch() {
        try {
            while (!closed.await(heartbeat.interval().toMillis(), MILLISECONDS)) {
                if (silentIntervals.incrementAndGet() > heartbeat.misses()) {
                    close();
                }
            }
        } catch (InterruptedException e) {
            close();
        }
    }
}
