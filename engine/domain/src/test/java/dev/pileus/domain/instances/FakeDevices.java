package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.Containers.LiveDevices;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.domain.proxies.ProxyDevice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Devices that only remember what is done with them.
public final class FakeDevices implements LiveDevices {
    /// In order.
    public final List<String> done = new ArrayList<>();

    /// Targets of disks and names of interfaces that are refused.
    public final Set<String> refused = new HashSet<>();

    /// The names of the open proxies.
    public final Set<String> proxies = ConcurrentHashMap.newKeySet();

    @Override
    public void mount(String handle, ContainerSpec.Mount mount) {
        requirePossible(mount.target());
        done.add("mount " + mount.target());
    }

    @Override
    public void unmount(String handle, String target) {
        done.add("unmount " + target);
    }

    @Override
    public void addNode(String handle, UnixDevice device) {
        requirePossible(device.path());
        done.add("add " + device.path());
    }

    @Override
    public void removeNode(String handle, UnixDevice device) {
        done.add("remove " + device.path());
    }

    @Override
    public void loadModules(List<String> names) {
        done.add("load " + names);
    }

    @Override
    public void connect(String handle, ContainerSpec.Nic nic) {
        requirePossible(nic.name());
        done.add("connect " + nic.name() + " " + nic.hostName());
    }

    @Override
    public void disconnect(String handle, ContainerSpec.Nic nic) {
        done.add("disconnect " + nic.name() + " " + nic.hostName());
    }

    @Override
    public void openProxy(String handle, ProxyDevice proxy) {
        requirePossible(proxy.name());
        proxies.add(proxy.name());
    }

    @Override
    public void closeProxy(String handle, String device) {
        proxies.remove(device);
    }

    @Override
    public void closeProxies(String handle) {
        proxies.clear();
    }

    private void requirePossible(String what) {
        if (refused.contains(what)) {
            throw new ApiException(500, "no " + what);
        }
    }

    @Override
    public void trackPhysical(String handle, ContainerSpec.Nic nic) {}

    @Override
    public void releasePhysical(String handle) {}
}
