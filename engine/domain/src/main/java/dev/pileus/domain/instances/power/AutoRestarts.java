package dev.pileus.domain.instances.power;

import dev.pileus.domain.instances.StoredInstance;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether `boot.autorestart` starts an instance that has exited. Thread-safe.
final class AutoRestarts {
    private static final Logger LOG = LoggerFactory.getLogger(AutoRestarts.class);

    /// The limit of restarts within [#WINDOW], as in Incus.
    private static final int MOST = 10;

    private static final Duration WINDOW = Duration.ofMinutes(1);

    /// How long after a shutdown has timed out an exit still counts as its result.
    private static final Duration SLOWEST_SHUTDOWN = Duration.ofMinutes(10);

    private record Restart(long row, Instant at) {}

    private final InstantSource time;
    private final List<Restart> recent = new ArrayList<>();
    private final Map<Long, Instant> stoppingUntil = new HashMap<>();

    AutoRestarts(InstantSource time) {
        this.time = time;
    }

    synchronized void shutdownTimedOut(StoredInstance instance) {
        stoppingUntil.values().removeIf(time.instant()::isAfter);
        stoppingUntil.put(instance.id(), time.instant().plus(SLOWEST_SHUTDOWN));
    }

    synchronized void started(StoredInstance instance) {
        stoppingUntil.remove(instance.id());
    }

    /// Returns whether to restart the instance, and counts that restart.
    synchronized boolean take(StoredInstance instance) {
        var now = time.instant();
        if (!instance.flag("boot.autorestart")
                || now.isBefore(stoppingUntil.getOrDefault(instance.id(), now))) {
            return false;
        }
        recent.removeIf(restart -> restart.at.plus(WINDOW).isBefore(now));
        if (recent.stream().filter(restart -> restart.row == instance.id()).count() >= MOST) {
            LOG.warn("{} stays stopped after {} restarts within a minute", instance.url(), MOST);
            return false;
        }
        recent.add(new Restart(instance.id(), now));
        return true;
    }
}
