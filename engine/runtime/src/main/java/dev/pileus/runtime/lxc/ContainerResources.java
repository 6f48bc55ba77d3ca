package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.guest.GuestSockets;
import dev.pileus.runtime.lxc.ControlGroups.Setting;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds what a container has only while it runs: its CPUs and its guest socket. Thread-safe.
final class ContainerResources {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerResources.class);
    private static final String CPUSET = "cpuset";
    private static final String CPUS = "cpuset.cpus";

    private final ControlGroups groups;
    private final GuestSockets sockets;
    private final LxcAppArmor appArmor;
    private final CpuBalancer balancer = new CpuBalancer();

    /// The CPUs last written to each container's cpuset, by container handle. Containers without
    /// `limits.cpu` are absent.
    private final Map<String, List<Integer>> applied = new HashMap<>();

    /// The containers whose cgroups liblxc is still setting up.
    private final Set<String> starting = new HashSet<>();

    ContainerResources(ControlGroups groups, GuestSockets sockets, LxcAppArmor appArmor) {
        this.groups = groups;
        this.sockets = sockets;
        this.appArmor = appArmor;
    }

    /// Takes over from an earlier daemon: serves the guest sockets of the running containers, and
    /// unloads the AppArmor profiles of the others.
    synchronized void resume() {
        var active = new HashSet<>(groups.populated());
        active.forEach(sockets::resume);
        active.addAll(starting);
        appArmor.retain(active);
    }

    /// Opens the guest socket and assigns the CPUs of a container that is about to start.
    /// [#finishStart] must follow, also if this or the start fails.
    ///
    /// @param rootId the host's user ID of the container's root
    /// @return the list of the CPUs to start it on; empty for all
    synchronized String beginStart(ContainerSpec launch, long rootId) {
        var handle = launch.handle();
        starting.add(handle);
        drop(handle);
        if (launch.guestApi()) {
            sockets.open(handle, rootId);
        }
        if (launch.limits().cpus().isEmpty()) {
            return "";
        }
        balancer.put(handle, launch.limits().cpus());
        var cpus = balancer.balance(available()).getOrDefault(handle, List.of());
        applied.put(handle, cpus);
        return CpuBalancer.format(cpus);
    }

    synchronized void finishStart(String handle) {
        starting.remove(handle);
        release(handle);
    }

    /// Frees a container's resources if it has stopped, and rebalances the CPUs.
    synchronized void release(String handle) {
        if (!starting.contains(handle) && !groups.isPopulated(handle)) {
            drop(handle);
        }
        rebalance();
    }

    private void drop(String handle) {
        if (!groups.isPopulated(handle)) {
            appArmor.release(handle);
        }
        sockets.close(handle);
        balancer.remove(handle);
        applied.remove(handle);
    }

    /// Records the CPUs of a container that an earlier daemon started. It is rebalanced when the
    /// next container starts or stops.
    synchronized void adopt(String handle, String limit) {
        if (!limit.isEmpty()) {
            var cpus = CpuBalancer.parse(groups.text(CPUSET, handle, CPUS, CPUS));
            balancer.adopt(handle, limit, cpus);
            applied.put(handle, cpus);
        }
    }

    /// Applies a running container's `limits.cpu`.
    ///
    /// @throws ApiException 500 if the kernel refuses
    synchronized void limit(String handle, String limit) {
        if (limit.isEmpty()) {
            write(handle, available());
            balancer.remove(handle);
            applied.remove(handle);
        } else {
            balancer.put(handle, limit);
            apply(handle, balancer.balance(available()).getOrDefault(handle, List.of()));
        }
        rebalance();
    }

    private void rebalance() {
        if (applied.isEmpty()) {
            return;
        }
        balancer.balance(available())
                .forEach((handle, cpus) -> {
                    try {
                        if (!starting.contains(handle)) {
                            apply(handle, cpus);
                        }
                    } catch (ApiException e) {
                        if (groups.isPopulated(handle)) {
                            LOG.warn("{} stays on its CPUs: {}", handle, e.text());
                        }
                    }
                });
    }

    private void apply(String handle, List<Integer> cpus) {
        if (!cpus.equals(applied.get(handle))) {
            write(handle, cpus);
            applied.put(handle, cpus);
        }
    }

    private void write(String handle, List<Integer> cpus) {
        var setting = new Setting(CPUS, CpuBalancer.format(cpus));
        groups.write(CPUSET, handle, setting, setting);
    }

    private List<Integer> available() {
        return CpuBalancer.parse(groups.availableCpus());
    }
}
