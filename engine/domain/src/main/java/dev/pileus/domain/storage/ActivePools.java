package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Activates this member's pools when they are first used, and again when their keys have changed.
/// Thread-safe; the activation of one pool does not hold up the others.
final class ActivePools {
    private static final Logger LOG = LoggerFactory.getLogger(ActivePools.class);

    private final Map<String, Activation> pools = new ConcurrentHashMap<>();

    /// Activates a pool unless it is active with these keys. A failure is tried again at the next
    /// call.
    ///
    /// @throws ApiException 400 if the pool has been removed from this host
    void activate(PoolDriver driver, String pool, Map<String, String> config) {
        pools.computeIfAbsent(pool, Activation::new).activate(driver, config);
    }

    /// Returns the drivers of the active pools, without waiting for an activation.
    List<PoolDriver> drivers() {
        return pools.values().stream()
                .flatMap(pool -> Stream.ofNullable(pool.active))
                .map(Active::driver)
                .toList();
    }

    /// Runs the deletion of a pool, and refuses to activate it from then until [#created]. The
    /// database lists it a little longer, and a use would bring its directory or mount back.
    void delete(String pool, Runnable deletion) {
        pools.computeIfAbsent(pool, Activation::new).delete(deletion);
    }

    /// Notes that a pool has been set up on this host, perhaps under the name of a removed one.
    void created(String pool) {
        pools.computeIfAbsent(pool, Activation::new).removed = false;
    }

    boolean isRemoved(String pool) {
        return pools.computeIfAbsent(pool, Activation::new).removed;
    }

    /// Deactivates all active pools. Failures are only logged.
    void deactivateAll() {
        pools.values().forEach(Activation::deactivate);
    }

    private record Active(PoolDriver driver, Map<String, String> config) {}

    private static final class Activation {
        private final String pool;
        private volatile @Nullable Active active;
        private volatile boolean removed;

        Activation(String pool) {
            this.pool = pool;
        }

        synchronized void activate(PoolDriver driver, Map<String, String> config) {
            if (removed) {
                throw new ApiException(
                        400,
                        "Storage pool \"%s\" has been removed from this member".formatted(pool));
            }
            var wanted = new Active(driver, config);
            if (!wanted.equals(active)) {
                driver.activate(pool, config);
                active = wanted;
            }
        }

        synchronized void delete(Runnable deletion) {
            try {
                deletion.run();
                removed = true;
            } finally {
                active = null;
            }
        }

        synchronized void deactivate() {
            var was = active;
            active = null;
            try {
                if (was != null) {
                    was.driver().deactivate(pool, was.config());
                }
            } catch (ApiException e) {
                LOG.warn("Cannot deactivate storage pool {}: {}", pool, e.text());
            }
        }
    }
}
