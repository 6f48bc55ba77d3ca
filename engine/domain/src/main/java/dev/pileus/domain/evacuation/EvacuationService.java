package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.MemberStateChange;
import dev.pileus.api.Operation;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.evacuation.EvacuationPlanner.InstanceEvacuationMode;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evacuates and restores this member on request (contract 11.1). Invalid requests fail with
/// [ApiException]. Safe for use by many threads.
public final class EvacuationService {
    private static final Logger LOG = LoggerFactory.getLogger(EvacuationService.class);

    private final OperationsService operations;
    private final Evacuation evacuation;
    private final Restoration restoration;
    private final Semaphore free = new Semaphore(1);
    private final AtomicBoolean starting = new AtomicBoolean();

    private volatile boolean shuttingDown;

    private final CountDownLatch recovered = new CountDownLatch(1);

    public EvacuationService(
            OperationsService operations, Evacuation evacuation, Restoration restoration) {
        this.operations = operations;
        this.evacuation = evacuation;
        this.restoration = restoration;
    }

    /// Recovers from an evacuation or restore interrupted by a daemon restart; new ones wait for
    /// this. Must be called at startup, and retried until it succeeds.
    public void recover() {
        evacuation.recover();
        recovered.countDown();
        resumeInterrupted();
    }

    /// Retries work left unfinished by a lost quorum or unreachable members. Called periodically;
    /// runs in the background, since those members may hang.
    public void resumeInterrupted() {
        if (!shuttingDown && starting.compareAndSet(false, true)) {
            Thread.ofVirtual().name("broken-off-evacuations").start(this::resumePendingWork);
        }
    }

    private void resumePendingWork() {
        try {
            if (free.tryAcquire()) {
                try {
                    evacuation.settle();
                } finally {
                    free.release();
                }
            }
            evacuation.startPending();
        } catch (DatabaseException e) {
            LOG.debug("Evacuations go on later: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            starting.set(false);
        }
    }

    /// Starts an evacuation or restore as a background operation.
    ///
    /// @throws ApiException 400 if the action or mode is unknown
    public Operation begin(MemberStateChange change) {
        return switch (change.action()) {
            case "evacuate" -> evacuate(InstanceEvacuationMode.of(change.mode()));
            case "restore" -> restore(skips(change.mode()));
            default -> throw new ApiException(400, "Unknown action \"" + change.action() + "\"");
        };
    }

    /// Starts the evacuation that precedes a shutdown; empty if this member is already evacuated or
    /// no other is online. If it fails, the instances that it stopped stay down until the next
    /// start.
    public Optional<Operation> beginForShutdown() {
        shuttingDown = true;
        if (!evacuation.isPossible()) {
            return Optional.empty();
        }
        return Optional.of(
                operations.start(
                        BackgroundTask.of(
                                "Evacuating cluster member",
                                progress -> alone(() -> evacuation.runForShutdown(progress)))));
    }

    private static boolean skips(String mode) {
        return switch (mode) {
            case "" -> false;
            case "skip" -> true;
            default -> throw new ApiException(400, "Invalid restore mode \"" + mode + "\"");
        };
    }

    private Operation evacuate(InstanceEvacuationMode mode) {
        return operations.start(
                BackgroundTask.of(
                        "Evacuating cluster member",
                        progress -> alone(() -> evacuation.run(mode, progress))));
    }

    private Operation restore(boolean skip) {
        return operations.start(
                BackgroundTask.of(
                        "Restoring cluster member",
                        progress -> alone(() -> restoration.run(skip, progress))));
    }

    private void alone(Interrupts.Work work) throws InterruptedException {
        recovered.await();
        if (!free.tryAcquire(1, TimeUnit.SECONDS)) {
            throw new ApiException(400, "Cluster member is being evacuated or restored already");
        }
        try {
            work.run();
        } finally {
            free.release();
            resumeInterrupted();
        }
    }
}
