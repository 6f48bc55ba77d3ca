package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.Containers.LiveDevices;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.rules.DiskSources;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.InstanceOptions;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.domain.proxies.ProxyDevice;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hot-plugs disks, nodes, NICs and proxies so that running instances match their devices, for
/// [InstanceRunner]. Thread-safe.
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

    /// Opens the proxy devices of a container that has just started, and records the instance's
    /// devices as applied.
    ///
    /// @throws ApiException if a proxy cannot be opened; all are closed then
    void started(StoredInstance instance) {
        forget(instance.handle());
        try {
            proxies(instance).forEach(proxy -> openProxy(instance, proxy));
        } catch (RuntimeException e) {
            forget(instance.handle());
            throw e;
        }
        inStep.put(instance.handle(), instance);
        trackNics(instance);
    }

    private void trackNics(StoredInstance instance) {
        for (var name : Devices.names("nic", instance.expandedDevices())) {
            try {
                var nic = launches.attachedNic(instance, name);
                if (nic.kind() == ContainerSpec.Nic.Kind.PHYSICAL) {
                    live.trackPhysical(instance.handle(), nic);
                }
                launches.attached(instance, name);
            } catch (ApiException e) {
                LOG.warn(
                        "Cannot complete the set-up of {} of {}: {}",
                        name,
                        instance.url(),
                        e.text());
            }
        }
    }

    /// Starts tracking the devices of a running instance that this daemon did not start, and opens
    /// its proxy devices, which ended with the previous daemon. Does nothing if the instance is
    /// already tracked.
    void adopt(StoredInstance instance) {
        if (inStep.putIfAbsent(instance.handle(), instance) != null) {
            return;
        }
        trackNics(instance);
        for (var proxy : proxies(instance)) {
            try {
                openProxy(instance, proxy);
            } catch (ApiException e) {
                LOG.error(
                        "{} runs without a proxy until it is restarted: {}",
                        instance.url(),
                        e.text());
            }
        }
    }

    /// Closes the proxies of an instance that has stopped, returns its physical NICs to the host,
    /// and stops tracking it.
    void forget(String handle) {
        inStep.remove(handle);
        live.closeProxies(handle);
        live.releasePhysical(handle);
    }

    private static List<String> proxies(StoredInstance instance) {
        return Devices.names("proxy", instance.expandedDevices());
    }

    private void openProxy(StoredInstance instance, String name) {
        live.openProxy(
                instance.handle(),
                ProxyDevice.of(name, instance.expandedDevices().getOrDefault(name, Map.of())));
    }

    /// Returns the names of the NICs that are not yet attached to the container.
    List<String> newNics(StoredInstance instance) {
        var before = Devices.names("nic", before(instance).expandedDevices());
        return Devices.names("nic", instance.expandedDevices()).stream()
                .filter(nic -> !before.contains(nic))
                .toList();
    }

    private StoredInstance before(StoredInstance instance) {
        return inStep.getOrDefault(instance.handle(), instance);
    }

    /// Detaches removed devices and attaches new ones; changed devices are replaced. Rolls back on
    /// failure.
    void follow(StoredInstance instance) {
        // Adopts the instance first: a device change may arrive before the daemon's startup has
        // done so.
        adopt(instance);
        var before = before(instance);
        var modules = InstanceOptions.kernelModules(instance.expandedConfig());
        if (!InstanceOptions.kernelModules(before.expandedConfig()).containsAll(modules)) {
            live.loadModules(modules);
        }
        var undo = new ArrayDeque<Runnable>();
        try {
            detachRemoved(before, instance, undo);
            attachAdded(before, instance, undo);
        } catch (RuntimeException e) {
            undo.forEach(HotPlug::attempt);
            throw e;
        }
        inStep.put(instance.handle(), instance);
    }

    private void detachRemoved(StoredInstance before, StoredInstance after, Deque<Runnable> undo) {
        var handle = before.handle();
        for (var proxy : proxies(before)) {
            if (!isSame(before, after, proxy)) {
                live.closeProxy(handle, proxy);
                undo.push(() -> openProxy(before, proxy));
            }
        }
        for (var node : nodesOnlyIn(before, after)) {
            live.removeNode(handle, node);
            undo.push(() -> live.addNode(handle, node));
        }
        for (var disk : DiskSources.names(before.expandedDevices()).reversed()) {
            if (!isSame(before, after, disk)) {
                live.unmount(handle, path(before, disk));
                undo.push(() -> mount(before, disk));
            }
        }
        for (var nic : Devices.names("nic", before.expandedDevices())) {
            if (!isSame(before, after, nic)) {
                var interfaceBefore = launches.attachedNic(before, nic);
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
        for (var node : nodesOnlyIn(after, before)) {
            live.addNode(handle, node);
            undo.push(() -> live.removeNode(handle, node));
        }
        for (var nic : Devices.names("nic", after.expandedDevices())) {
            if (!isSame(before, after, nic)) {
                var interfaceAfter = launches.nic(after, nic);
                live.connect(handle, interfaceAfter);
                undo.push(() -> live.disconnect(handle, interfaceAfter));
                launches.attached(after, nic);
            }
        }
        for (var proxy : proxies(after)) {
            if (!isSame(before, after, proxy)) {
                openProxy(after, proxy);
                undo.push(() -> live.closeProxy(handle, proxy));
            }
        }
    }

    private static List<UnixDevice> nodesOnlyIn(StoredInstance one, StoredInstance other) {
        var others = UnixDevice.all(other.expandedDevices());
        return UnixDevice.all(one.expandedDevices()).stream()
                .filter(node -> !others.contains(node))
                .toList();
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
