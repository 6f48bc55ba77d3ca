package dev.pileus.base;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/// Lets other virtual threads run during long work. A virtual thread that computes or reads files
/// keeps its carrier, and there is about one carrier for each processor. Not thread-safe.
public final class TimeSlice {
    private static final Duration LENGTH = Duration.ofMillis(10);
    private static final Duration PAUSE = Duration.ofNanos(100_000);

    private Deadline end = Deadline.in(LENGTH);

    /// Returns a view of a stream whose reader pauses between blocks once its slice is spent.
    public static InputStream reading(InputStream stream) {
        var slice = new TimeSlice();
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                slice.pauseIfSpent();
                return super.read(bytes, offset, length);
            }
        };
    }

    /// Parks a virtual thread briefly if its slice is spent, and begins the next one. After
    /// `Thread.yield`, the carrier would mostly run the same thread again.
    public void pauseIfSpent() {
        if (Thread.currentThread().isVirtual() && end.passed()) {
            boolean interrupted = Thread.interrupted(); // an interrupted thread would not park
            Retry.pause(PAUSE);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            end = Deadline.in(LENGTH);
        }
    }
}
