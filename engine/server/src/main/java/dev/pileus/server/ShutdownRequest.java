package dev.pileus.server;

import dev.pileus.api.ApiException;
import dev.pileus.server.http.routes.InternalRoutes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Connects the requests for a shutdown with the thread that performs it. Thread-safe.
final class ShutdownRequest implements InternalRoutes.Shutdown {
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private volatile boolean forced;
    private boolean sealed;

    @Override
    public synchronized void request(boolean force) {
        if (sealed && !isRequested()) {
            throw new ApiException(
                    503,
                    "The daemon is already stopping, and leaves its instances running: start it again, and repeat the shutdown");
        }
        if (force) {
            forced = true;
        }
        requested.countDown();
    }

    /// Returns whether a shutdown was requested. If not, refuses all later requests, which could no
    /// longer stop the instances.
    synchronized boolean seal() {
        sealed = true;
        return isRequested();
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
