package dev.pileus.database.raft;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Coalesces concurrent calls. Each caller gets the result of a call that began after its request:
/// callers that arrive while one is running share the next.
final class SharedCall<T> {
    private final String name;
    private final Callable<T> call;
    private @Nullable CompletableFuture<T> next;
    private boolean running;

    /// Creates a wrapper that shares executions of `call` among concurrent callers.
    ///
    /// @param name of the thread that makes the call
    SharedCall(String name, Callable<T> call) {
        this.name = name;
        this.call = call;
    }

    synchronized CompletableFuture<T> begin() {
        var joined = next;
        if (joined == null) {
            joined = new CompletableFuture<>();
            next = joined;
        }
        if (!running) {
            running = true;
            Thread.ofVirtual().name(name).start(this::run);
        }
        return joined;
    }

    private void run() {
        for (var waiting = take(); waiting != null; waiting = take()) {
            try {
                waiting.complete(call.call());
            } catch (Exception e) {
                waiting.completeExceptionally(e);
            }
        }
    }

    private synchronized @Nullable CompletableFuture<T> take() {
        var waiting = next;
        next = null;
        running = waiting != null;
        return waiting;
    }
}
