package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.operations.OperationsService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies `core.shutdown_action` and `core.shutdown_timeout` before a member stops. No failure is
/// thrown, since the stop must continue. Not thread-safe.
public final class ShutdownService {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownService.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ConfigValues settings;
    private final OperationsService operations;
    private final Supplier<Optional<Operation>> evacuation;
    private final InstantSource time;
    private boolean drained;

    /// Creates the service.
    ///
    /// @param evacuation starts the evacuation of this member; empty if there is nothing to do
    public ShutdownService(
            ConfigValues settings,
            OperationsService operations,
            Supplier<Optional<Operation>> evacuation,
            InstantSource time) {
        this.settings = settings;
        this.operations = operations;
        this.evacuation = evacuation;
        this.time = time;
    }

    /// Evacuates this member if `core.shutdown_action` says so, and waits for the result.
    ///
    /// @param forced skips the evacuation, or ends the wait for it
    public void evacuate(BooleanSupplier forced) {
        try {
            if (!forced.getAsBoolean()
                    && settings.value("core.shutdown_action").equals("evacuate")) {
                evacuation.get().ifPresent(started -> await(started, forced));
            }
        } catch (ApiException | DatabaseException e) {
            LOG.warn("Shuts down without an evacuation: {}", e.getMessage());
        }
    }

    private void await(Operation started, BooleanSupplier forced) {
        LOG.info("Evacuates this member before it shuts down");
        var state = started;
        while (!state.isFinished() && isPatient(forced)) {
            state = operations.await(started.id(), POLL_INTERVAL);
        }
        if (state.hasFailed()) {
            LOG.warn("Stops the remaining instances, as the evacuation failed: {}", state.err());
        }
    }

    /// Refuses new operations, cancels those that can be cancelled, and waits up to
    /// `core.shutdown_timeout` minutes for the others. Later calls return at once.
    ///
    /// @param forced ends the wait
    public void drain(BooleanSupplier forced) {
        if (drained) {
            return;
        }
        drained = true;
        var running = operations.drain();
        if (running.isEmpty()) {
            return;
        }
        var timeout = timeout();
        var deadline = time.instant().plus(timeout);
        LOG.info("Waits up to {} min for {} operations", timeout.toMinutes(), running.size());
        while (!running.isEmpty() && time.instant().isBefore(deadline) && isPatient(forced)) {
            operations.await(running.getFirst().id(), POLL_INTERVAL);
            running = operations.drain();
        }
        running.forEach(
                left -> LOG.warn("Aborts operation {} ({})", left.id(), left.description()));
    }

    private Duration timeout() {
        try {
            return Duration.ofMinutes(Math.max(0, settings.number("core.shutdown_timeout")));
        } catch (DatabaseException e) {
            // Waits for no operation, since none can complete without the database.
            return Duration.ZERO;
        }
    }

    private static boolean isPatient(BooleanSupplier forced) {
        return !forced.getAsBoolean() && !Thread.currentThread().isInterrupted();
    }
}
