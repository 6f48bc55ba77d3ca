package dev.pileus.runtime.network;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.posix.NetworkNamespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves interfaces of the host into running containers, and back under their own names. Keeps each
/// container's network namespace open meanwhile: when it ends, the kernel deletes virtual
/// interfaces, and returns network cards under the container's names. Thread-safe.
final class PhysicalNics {
    private static final Logger LOG = LoggerFactory.getLogger(PhysicalNics.class);

    private final Map<Key, Moved> moved = new HashMap<>();

    /// Identifies a physical NIC by its container and interface name.
    ///
    /// @param name the interface's name in the container
    private record Key(String handle, String name) {}

    /// A host interface that was moved into a container's network namespace.
    ///
    /// @param original the arguments of `ip link set` that restore the interface on the host
    private record Moved(NetworkNamespace namespace, List<String> original) {}

    /// Moves the NIC's parent into the container.
    ///
    /// @param properties the arguments of `ip link set` that name the namespace and set the NIC's
    ///   MAC address and MTU
    synchronized void add(
            String handle, long process, ContainerSpec.Nic nic, List<String> properties) {
        var host = host(nic.name());
        var before =
                new LinuxInterfaces(HostFiles.ofThisHost())
                        .state(nic.parent())
                        .orElseThrow(() ->
                                host.problem(
                                        "the host has no interface \"%s\""
                                                .formatted(nic.parent())));
        var original =
                new ArrayList<>(
                        List.of("name", nic.parent(), "mtu", Integer.toString(before.mtu())));
        if (!nic.hardwareAddress().isEmpty()) {
            Collections.addAll(original, "address", before.hwaddr());
        }
        var key = new Key(handle, nic.name());
        var one = new Moved(namespace(process, host), original);
        moved.put(key, one);
        var words =
                new ArrayList<>(
                        List.of("link", "set", "dev", nic.parent(), "name", nic.name(), "up"));
        words.addAll(properties);
        try {
            // Checks that the name is free in the container first, since the kernel moves an
            // interface before it renames it.
            if (has(one, nic.name())) {
                forget(key);
                throw host.problem("the container has an interface of that name");
            }
            host.ip(words.toArray(String[]::new));
        } catch (ApiException e) {
            undo(key, nic.parent());
            throw e;
        }
    }

    /// Returns an interface to the host after a failed move, which may have left it in the
    /// container under its old or new name.
    private void undo(Key key, String parent) {
        var one = moved.get(key);
        if (one == null) {
            return;
        }
        try {
            if (has(one, key.name())) {
                restore(one, key.name());
            } else if (!HostFiles.ofThisHost().exists(LinuxInterfaces.NET + parent)) {
                restore(one, parent);
            }
        } catch (ApiException e) {
            LOG.warn("Cannot return {} to the host: {}", parent, e.text());
        } finally {
            forget(key);
        }
    }

    /// Tracks a NIC that the container has already.
    synchronized void track(String handle, long process, ContainerSpec.Nic nic) {
        moved.computeIfAbsent(
                new Key(handle, nic.name()),
                _ ->
                        new Moved(
                                namespace(process, host(nic.name())),
                                List.of("name", nic.parent())));
    }

    /// Moves a NIC from a container back to the host, under its original name.
    ///
    /// @return false if it is not tracked
    synchronized boolean remove(String handle, String name) {
        var key = new Key(handle, name);
        var one = moved.get(key);
        if (one == null) {
            return false;
        }
        if (!has(one, name)) {
            throw host(name)
                    .problem("the container has renamed it; rename it back, or stop the container");
        }
        restore(one, name);
        forget(key);
        return true;
    }

    /// Moves the NICs of a stopped container back to the host, except those that liblxc has already
    /// moved back.
    synchronized void release(String handle) {
        Map.copyOf(moved)
                .forEach((key, one) -> {
                    if (key.handle().equals(handle)) {
                        release(key, one);
                    }
                });
    }

    private void release(Key key, Moved one) {
        try {
            if (has(one, key.name())) {
                restore(one, key.name());
            }
        } catch (ApiException e) {
            LOG.warn("Cannot return an interface of {} to the host: {}", key.handle(), e.text());
        } finally {
            forget(key);
        }
    }

    private void forget(Key key) {
        var one = moved.remove(key);
        if (one != null) {
            one.namespace().close();
        }
    }

    private static boolean has(Moved one, String name) {
        return host(name)
                .ipIn(one.namespace().path(), "-brief", "link", "show")
                .lines()
                .anyMatch(line -> line.startsWith(name + " ") || line.startsWith(name + "@"));
    }

    private static void restore(Moved one, String name) {
        var words =
                new ArrayList<>(
                        List.of(
                                "link",
                                "set",
                                "dev",
                                name,
                                "netns",
                                Long.toString(ProcessHandle.current().pid())));
        words.addAll(one.original());
        host(name).ipIn(one.namespace().path(), words.toArray(String[]::new));
    }

    private static NetworkNamespace namespace(long process, HostCommand host) {
        try {
            return NetworkNamespace.of(process);
        } catch (IOException e) {
            throw host.problem("the instance has just stopped");
        }
    }

    private static HostCommand host(String name) {
        return new HostCommand("Interface \"%s\"".formatted(name));
    }
}
