package dev.pileus.domain.instances.exec;

import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Tracks how far the output streams of one command have got. Thread-safe.
final class OutputDelivery {
    private final CountDownLatch unsent;
    private final AtomicInteger unread;
    private volatile boolean confirming;

    OutputDelivery(int streams) {
        unsent = new CountDownLatch(streams);
        unread = new AtomicInteger(streams);
    }

    /// Makes each stream wait until the client has read it. Called before the command starts.
    void requireConfirmation() {
        confirming = true;
    }

    /// Records that a stream has nothing more to send, also after a failure.
    void sent() {
        unsent.countDown();
    }

    /// Waits until the client has read a whole stream, if that is required.
    void confirm(OperationChannel line) throws InterruptedException {
        if (confirming) {
            line.awaitRead();
            unread.decrementAndGet();
        }
    }

    boolean awaitSent(Duration timeout) throws InterruptedException {
        return unsent.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Returns whether a required confirmation is missing.
    boolean isUnconfirmed() {
        return confirming && unread.get() > 0;
    }
}
