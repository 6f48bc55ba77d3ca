package dev.pileus.runtime.resources;

import com.sun.management.OperatingSystemMXBean;
import dev.pileus.api.HostResources;
import dev.pileus.api.MemberState.SystemInfo;
import dev.pileus.api.Resources;
import dev.pileus.domain.resources.ResourcesService.Host;
import java.lang.management.ManagementFactory;
import java.util.List;

/// Reports the processors and memory of a host that does not run Linux, as far as the JVM knows
/// them. All other figures are zero.
public final class JvmHardware implements Host {
    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final String architecture;

    public JvmHardware(String architecture) {
        this.architecture = architecture;
    }

    @Override
    public HostResources resources() {
        var total = system.getTotalMemorySize();
        return new HostResources(
                new HostResources.Cpu(architecture, List.of(), system.getAvailableProcessors()),
                new HostResources.Memory(
                        List.of(), 0, 0, 0, total - system.getFreeMemorySize(), total),
                new HostResources.Gpu(List.of(), 0),
                new HostResources.Network(List.of(), 0),
                new HostResources.Storage(List.of(), 0),
                new HostResources.Usb(List.of(), 0),
                new HostResources.Pci(List.of(), 0),
                new HostResources.Machine("", "", "", "", "", "", "", "unknown"),
                new Resources.Load(loadAverage(), 0, 0, 0));
    }

    @Override
    public SystemInfo load() {
        return new SystemInfo(
                0,
                List.of(loadAverage(), 0.0, 0.0),
                system.getTotalMemorySize(),
                system.getFreeMemorySize(),
                0,
                0,
                0,
                0,
                0);
    }

    /// Returns the last minute's load average; 0 on Windows, which keeps none.
    private double loadAverage() {
        return Math.max(0, system.getSystemLoadAverage());
    }
}
