package dev.pileus.domain.instances;

import dev.pileus.api.InstanceState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Containers that only remember what they are.
public final class FakeContainers implements Containers {
    final Map<String, PowerState> up = new ConcurrentHashMap<>();
    public final List<ContainerSpec> launches = new CopyOnWriteArrayList<>();

    /// Those whose init does not end when asked to.
    final Set<String> stubborn = ConcurrentHashMap.newKeySet();

    /// Those that want to begin anew.
    final Set<String> rebooting = ConcurrentHashMap.newKeySet();

    /// Those that were given limits while they were up.
    final List<String> limited = new CopyOnWriteArrayList<>();

    /// What happens while one starts, and while one is asked to end.
    Runnable whileStarting = () -> {};

    Runnable whileEnding = () -> {};

    @Override
    public Optional<String> obstacle() {
        return Optional.empty();
    }

    @Override
    public void start(ContainerSpec launch) {
        launches.add(launch);
        whileStarting.run();
        up.put(launch.handle(), PowerState.RUNNING);
    }

    @Override
    public boolean shutDown(String handle, Duration timeout) {
        whileEnding.run();
        if (!stubborn.contains(handle)) {
            up.remove(handle);
        }
        return !up.containsKey(handle);
    }

    @Override
    public boolean takeReboot(String handle) {
        return rebooting.remove(handle);
    }

    @Override
    public void kill(String handle) {
        up.remove(handle);
    }

    @Override
    public void freeze(String handle) {
        up.put(handle, PowerState.FROZEN);
    }

    @Override
    public void unfreeze(String handle) {
        up.put(handle, PowerState.RUNNING);
    }

    @Override
    public boolean isFrozen(String handle) {
        return power(handle) == PowerState.FROZEN;
    }

    @Override
    public PowerState power(String handle) {
        return up.getOrDefault(handle, PowerState.STOPPED);
    }

    @Override
    public Map<String, PowerState> powers() {
        return Map.copyOf(up);
    }

    @Override
    public OptionalLong pid(String handle) {
        return up.containsKey(handle) ? OptionalLong.of(1) : OptionalLong.empty();
    }

    @Override
    public InstanceState state(String handle) {
        var power = power(handle);
        return InstanceState.idle(power.status(), power.code());
    }

    @Override
    public void limit(String handle, ContainerSpec.Limits limits) {
        limited.add(handle);
    }

    @Override
    public void adopt(String handle, ContainerSpec.Limits limits) {}

    @Override
    public void forget(String handle) {}

    @Override
    public void rename(String handle, String newHandle) {}
}
