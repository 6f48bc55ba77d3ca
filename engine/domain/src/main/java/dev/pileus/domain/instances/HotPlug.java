package dev.pileus.domain.instances;

import dev.pileus.domain.instances.Containers.LiveDevices;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hot-plugs disks and NICs so that running instances match their devices, for [InstanceRunner].
/// Thread-safe.
final class HotPlug {
    private static final Logger LOG = LoggerFactory.getLogger(HotPlug.class);

    private final ContainerSpecFactory launches;
    private final LiveDevices live;

    /// Each instance as of the last time its devices were applied, by handle.
    private final Map<String, StoredInstance> inStep = new ConcurrentHashMap<>();

    HotPlug(ContainerSpecFactory launches, LiveDevices live) {
        this.launches = launches;
        this.live = live;
    }

    /// Records that the running container has this instance's devices.
    void reconcile(StoredInstance instance) {
        inStep.put(instance.handle(), instance);
    }

    /// Tracks an instance that this daemon did not start; an existing record is kept.
    void adopt(StoredInstance instance) {
        inStep.putIfAbsent(instance.handle(), instance);
    }

    void forget(String handle) {
        inStep.remove(handle);
    }

    /// Returns the names of the NICs that are not yet attached to the container.
    List<String> newNics(StoredInstance instance) {
        var before = ContainerSpecFactory.nics(before(instance).expandedDevices());
        return ContainerSpecFactory.nics(instance.expandedDevices()).stream()
                .filter(nic -> !before.contains(nic))
                .toList();
    }

    private StoredInstance before(StoredInstance instance) {
        return inStep.getOrDefault(instance.handle(), instance);
    }

    /// Detaches removed devices and attaches new ones; changed devices are replaced. Rolls back on
    /// failure.
    void follow(StoredInstance instance) {
        var before = before(instance);
        var undo = new ArrayDeque<Runnable>();
        try {
            detachRemoved(before, instance, undo);
            attachAdded(before, instance, undo);
        } catch (RuntimeException e) {
            undo.forEach(HotPlug::attempt);
            throw e;
        }
        reconcile(instance);
    }

    private void detachRemoved(StoredInstance before, StoredInstance after, Deque<Runnable> undo) {
        var handle = before.handle();
        for (var disk : DiskSources.names(before.expandedDevices()).reversed()) {
            if (!isSame(before, after, disk)) {
                live.unmount(handle, path(before, disk));
                undo.push(() -> mount(before, disk));
            }
        }
        for (var nic : ContainerSpecFactory.nics(before.expandedDevices())) {
            if (!isSame(before, after, nic)) {
                var interfaceBefore = launches.nic(before, nic);
                live.disconnect(handle, interfaceBefore);
                undo.push(() -> live.connect(handle, interfaceBefore));
            }
        }
    }

    private void attachAdded(StoredInstance before, StoredInstance after, Deque<Runnable> undo) {
        var handle = after.handle();
        for (var disk : DiskSources.names(after.expandedDevices())) {
            if (!isSame(before, after, disk)) {
                mount(after, disk);
                undo.push(() -> live.unmount(handle, path(after, disk)));
            }
        }
        for (var nic : ContainerSpecFactory.nics(after.expandedDevices())) {
            if (!isSame(before, after, nic)) {
                var interfaceAfter = launches.nic(after, nic);
                live.connect(handle, interfaceAfter);
                undo.push(() -> live.disconnect(handle, interfaceAfter));
            }
        }
    }

    private void mount(StoredInstance instance, String disk) {
        launches.mount(instance, disk).ifPresent(mount -> live.mount(instance.handle(), mount));
    }

    private static String path(StoredInstance instance, String disk) {
        return instance.expandedDevices().getOrDefault(disk, Map.of()).getOrDefault("path", "");
    }

    private static boolean isSame(StoredInstance before, StoredInstance after, String device) {
        return before.expandedDevices()
                .getOrDefault(device, Map.of())
                .equals(after.expandedDevices().getOrDefault(device, Map.of()));
    }

    private static void attempt(Runnable undo) {
        try {
            undo.run();
        } catch (RuntimeException e) {
            LOG.warn("A device does not come back as it was: {}", e.getMessage());
        }
    }
}
