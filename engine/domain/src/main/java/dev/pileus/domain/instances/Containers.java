package dev.pileus.domain.instances;

import dev.pileus.api.InstanceState;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.domain.proxies.ProxyDevice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Controls the containers on this member's host, identified by [StoredInstance#handle]. They keep
/// running when the daemon exits. Failures are thrown as [dev.pileus.api.ApiException].
/// Thread-safe.
public interface Containers extends Pids {
    /// Returns a message that says why this host cannot start containers, or empty if it can.
    Optional<String> obstacle();

    /// Returns whether the host mounts systemd's cgroup v1 hierarchy, which old guests need.
    default boolean hasCgroupV1() {
        return false;
    }

    /// Starts a container; when this returns, its init runs.
    void start(ContainerSpec launch);

    /// Asks the container's init process to shut down, and waits for it.
    ///
    /// @return whether the container stopped within the timeout
    boolean shutDown(String handle, Duration timeout) throws InterruptedException;

    /// Returns whether the container stopped because it requested a reboot, and clears that flag.
    boolean takeReboot(String handle);

    /// Kills the container and waits until it has stopped. Does nothing if it is already stopped.
    void kill(String handle);

    void freeze(String handle);

    void unfreeze(String handle);

    PowerState power(String handle);

    /// Returns the states of the running and frozen containers, by handle.
    Map<String, PowerState> powers();

    /// Returns the container's resource usage without disks, or an idle state if it is stopped.
    InstanceState state(String handle);

    /// Applies new limits to a running container, as far as they can be changed live.
    void limit(String handle, ContainerSpec.Limits limits);

    /// Takes over a container that an earlier daemon started, so that its CPUs count as used.
    void adopt(String handle, ContainerSpec.Limits limits);

    /// Deletes the configuration file and logs of a stopped container.
    void forget(String handle);

    /// Moves the configuration file and logs of a stopped container to a new handle.
    void rename(String handle, String newHandle);

    /// Adds and removes devices of running containers. Failures are thrown as
    /// [dev.pileus.api.ApiException].
    interface LiveDevices {
        /// Mounts a host path in the container, creating the mount point if it is missing.
        void mount(String handle, ContainerSpec.Mount mount);

        /// Unmounts the path in the container, if anything is mounted there.
        void unmount(String handle, String target);

        /// Gives the container a device node, and the right to open it.
        void addNode(String handle, UnixDevice device);

        /// Removes a device node and the right to open it; files that are open stay usable.
        void removeNode(String handle, UnixDevice device);

        /// Loads modules into the host's kernel.
        void loadModules(List<String> names);

        /// Adds a network interface to the container.
        void connect(String handle, ContainerSpec.Nic nic);

        /// Removes a network interface from the container.
        void disconnect(String handle, ContainerSpec.Nic nic);

        /// Tracks a physical NIC that the container has, so that it can be returned to the host.
        void trackPhysical(String handle, ContainerSpec.Nic nic);

        /// Returns the physical NICs of a stopped container to the host.
        void releasePhysical(String handle);

        /// Starts listening for a proxy device.
        void openProxy(String handle, ProxyDevice proxy);

        /// Ends a proxy device and its connections, if it is open.
        void closeProxy(String handle, String device);

        /// Ends all proxy devices of the container, which may have stopped.
        void closeProxies(String handle);
    }
}
