package dev.pileus.server;

import dev.pileus.server.http.routes.InternalRoutes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Connects the requests for a shutdown with the thread that performs it. Thread-safe.
final class ShutdownRequest implements InternalRoutes.Shutdown {
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private volatile boolean forced;

    @Override
    public void request(boolean force) {
        if (force) {
            forced = true;
        }
        requested.countDown();
    }

    void awaitRequest() throws InterruptedException {
        requested.await();
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /// Returns whether any request so far asked not to wait for operations.
    boolean isForced() {
        return forced;
    }

    /// Marks the daemon as stopped, which releases the threads blocked in [#awaitStop].
    void stopped() {
        stopped.complete(true);
    }

    @Override
    public void awaitStop() {
        // Waits uninterruptibly and clears the interrupt flag: the shutdown interrupts all request
        // threads, but this thread must still write its response.
        stopped.join();
        Thread.interrupted();
    }
}
