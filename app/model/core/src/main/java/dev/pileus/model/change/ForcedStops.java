package dev.pileus.model.change;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The instances that one run stops by force at once, as its plan has said, and those that have
/// ignored their shutdown. Thread-safe.
public final class ForcedStops {
    private final Set<InstanceKey> planned = ConcurrentHashMap.newKeySet();
    private final Set<InstanceKey> ignoring = ConcurrentHashMap.newKeySet();

    /// Makes those of a plan's limits binding that leave no time. Any other is read again at the
    /// stop.
    public void plan(List<ShutdownLimit> limits) {
        limits.stream()
                .filter(ShutdownLimit::isImmediate)
                .map(ShutdownLimit::instance)
                .forEach(planned::add);
    }

    public boolean isPlanned(InstanceKey instance) {
        return planned.contains(instance);
    }

    /// Records an instance that still runs after all the time for its shutdown.
    public void ignoredShutdown(InstanceKey instance) {
        ignoring.add(instance);
    }

    /// Returns the instances that a repetition must force; empty if none has ignored its shutdown.
    /// Includes those of this run, since a move that is taken back starts them again.
    public Set<InstanceKey> needed() {
        return ignoring.isEmpty()
                ? Set.of()
                : Stream.concat(planned.stream(), ignoring.stream())
                        .collect(Collectors.toUnmodifiableSet());
    }
}
