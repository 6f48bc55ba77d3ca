package dev.pileus.domain.moves;

import java.util.HashMap;
import java.util.Map;

/// Tracks the thread that receives each instance's files, and interrupts it when another attempt
/// arrives. A source that has lost its power closes no connection, so that thread would keep the
/// instance's lock until the idle timeout. Thread-safe.
final class Receivers {
    private final Map<Long, Receiver> byInstance = new HashMap<>();

    private record Receiver(String attempt, Thread thread) {}

    /// Ends a registration.
    interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /// Registers the current thread, which is not interrupted after it has closed the result.
    synchronized Registration enter(long instance, String attempt) {
        var own = new Receiver(attempt, Thread.currentThread());
        var earlier = byInstance.put(instance, own);
        if (earlier != null && !earlier.attempt().equals(attempt)) {
            earlier.thread().interrupt();
        }
        return () -> leave(instance, own);
    }

    private synchronized void leave(long instance, Receiver own) {
        byInstance.remove(instance, own);
    }
}
