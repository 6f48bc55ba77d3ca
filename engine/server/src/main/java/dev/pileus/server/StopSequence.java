package dev.pileus.server;

import dev.pileus.domain.evacuation.ShutdownService;
import org.jspecify.annotations.Nullable;

/// Runs the steps before a daemon closes. A shutdown stops the instances and SIGTERM does not; both
/// may arrive, in either order. Thread-safe.
final class StopSequence {
    private final ShutdownRequest shutdown;
    private final Runnable endInstances;

    /// The service that evacuates this member and waits for its operations. Null while the member
    /// waits for a schema upgrade, when it has no operations.
    private volatile @Nullable ShutdownService preparation;

    private boolean finished;

    StopSequence(ShutdownRequest shutdown, Runnable endInstances) {
        this.shutdown = shutdown;
        this.endInstances = endInstances;
    }

    void prepareWith(ShutdownService service) {
        preparation = service;
    }

    /// Waits for running operations before the daemon closes. For a requested shutdown, also
    /// evacuates this member first if so configured, and stops the remaining instances last. Later
    /// calls only wait for the first call to finish.
    synchronized void run() {
        if (finished) {
            return;
        }
        finished = true;
        var service = preparation;
        if (service != null) {
            if (shutdown.isRequested()) {
                service.evacuate(shutdown::isForced);
            }
            service.drain(shutdown::isForced);
        }
        // Checks again for a shutdown request, which may have arrived during the wait for
        // operations.
        if (shutdown.seal()) {
            endInstances.run();
        }
    }
}
