package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.instances.StoredInstance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The autostart of one project's instances. Projects are started separately, so that their delays
/// do not affect each other. For use by one thread at a time.
public final class Autostart {
    private static final Logger LOG = LoggerFactory.getLogger(Autostart.class);

    /// The number of failures after which an instance stays stopped. Outages do not count.
    private static final int ATTEMPTS = 3;

    private final List<StoredInstance> pending;
    private final Starter starter;
    private final Map<Long, Integer> failures = new HashMap<>();

    public Autostart(List<StoredInstance> instances, Starter starter) {
        this.pending = new ArrayList<>(instances);
        this.starter = starter;
    }

    /// Starts the pending instances in order. One that fails does not hold up the next.
    ///
    /// @return false if some remain pending, for a later call
    public boolean attempt() throws InterruptedException {
        for (var instances = pending.iterator(); instances.hasNext(); ) {
            var instance = instances.next();
            try {
                starter.start(instance);
                instances.remove();
            } catch (RuntimeException e) {
                if (isOutage(e) || failures.merge(instance.id(), 1, Integer::sum) < ATTEMPTS) {
                    LOG.warn("Cannot start {} yet: {}", instance.url(), e.getMessage());
                } else {
                    LOG.error("Cannot start {}: {}", instance.url(), e.getMessage());
                    instances.remove();
                }
            }
        }
        return pending.isEmpty();
    }

    /// Returns whether the database or shared storage does not answer, as after a power failure.
    private static boolean isOutage(RuntimeException failure) {
        return failure instanceof DatabaseException
                || (failure instanceof ApiException refusal && refusal.status() == 503);
    }

    /// Starts an instance, unless it no longer needs its autostart.
    @FunctionalInterface
    public interface Starter {
        void start(StoredInstance instance) throws InterruptedException;
    }
}
