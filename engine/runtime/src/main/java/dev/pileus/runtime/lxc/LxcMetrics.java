package dev.pileus.runtime.lxc;

import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.metrics.InstanceMetrics;
import dev.pileus.domain.metrics.Metric;
import dev.pileus.domain.metrics.Sample;
import dev.pileus.runtime.HostFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Reads the metrics of containers from cgroups and `/proc`.
final class LxcMetrics implements InstanceMetrics {
    /// The maximum number of bytes read from a container's `/proc/PID/net/dev`, enough for about 60
    /// interfaces. The container's root user could create thousands.
    private static final int LONGEST_INTERFACES = 8192;

    private final ControlGroups groups;
    private final Statistics statistics;
    private final Pids pids;
    private final HostFiles host = HostFiles.ofThisHost();

    LxcMetrics(ControlGroups groups, Statistics statistics, Pids pids) {
        this.groups = groups;
        this.statistics = statistics;
        this.pids = pids;
    }

    @Override
    public Set<String> running() {
        return Set.copyOf(groups.populated());
    }

    @Override
    public List<Sample> measure(String handle, Path rootfs) {
        var pid = pids.pid(handle);
        if (pid.isEmpty()) {
            return List.of();
        }
        var samples = new ArrayList<>(memory(handle));
        samples.addAll(cpu(handle));
        samples.addAll(disks(handle));
        samples.addAll(interfaces(pid.getAsLong()));
        samples.addAll(fileSystem(rootfs));
        samples.add(Sample.of(Metric.PROCESSES, statistics.processes(handle)));
        samples.add(
                Sample.of(
                        Metric.BOOT_TIME,
                        (double) statistics.startedAt(pid.getAsLong()).getEpochSecond()));
        return samples;
    }

    private List<Sample> memory(String handle) {
        var memory = statistics.memory(handle);
        var stat = groups.text("memory", handle, "memory.stat", "memory.stat");
        var samples =
                new ArrayList<>(
                        KernelCounters.memory(
                                stat, (double) memory.total(), (double) memory.usage()));
        var swap =
                KernelCounters.pairs(stat).getOrDefault("total_swap", (double) memory.swapUsage());
        samples.add(Sample.of(Metric.MEMORY_SWAP, swap));
        // On cgroup v1, reads OOM kills from the nested cgroup `ns` in which the container's
        // processes run, since v1 does not count them in parent cgroups.
        var events =
                groups.text(
                        "memory",
                        handle,
                        ControlGroups.INNER + "/memory.oom_control",
                        "memory.events");
        samples.add(
                Sample.of(
                        Metric.OOM_KILLS,
                        KernelCounters.pairs(events).getOrDefault("oom_kill", 0.0)));
        return samples;
    }

    private List<Sample> cpu(String handle) {
        var samples =
                new ArrayList<>(
                        KernelCounters.cpu(
                                groups.text("cpuacct", handle, "cpuacct.stat", "cpu.stat")));
        samples.add(Sample.of(Metric.CPUS, groups.cpuCount(handle)));
        return samples;
    }

    private List<Sample> disks(String handle) {
        var bytes =
                groups.text(
                        "blkio", handle, "blkio.throttle.io_service_bytes_recursive", "io.stat");
        if (!ControlGroups.isV1("blkio")) {
            return KernelCounters.disks(bytes, this::device);
        }
        var requests =
                groups.text("blkio", handle, "blkio.throttle.io_serviced_recursive", "io.stat");
        var samples =
                new ArrayList<>(
                        KernelCounters.disks(
                                bytes,
                                Metric.DISK_READ_BYTES,
                                Metric.DISK_WRITTEN_BYTES,
                                this::device));
        samples.addAll(
                KernelCounters.disks(
                        requests, Metric.DISK_READS, Metric.DISK_WRITES, this::device));
        return samples;
    }

    private String device(String numbers) {
        return host.linkName("sys/dev/block/" + numbers).orElse(numbers);
    }

    private static List<Sample> interfaces(long pid) {
        try (var file = Files.newInputStream(Path.of("/proc/" + pid + "/net/dev"))) {
            return KernelCounters.interfaces(
                    new String(file.readNBytes(LONGEST_INTERFACES), StandardCharsets.UTF_8));
        } catch (IOException stopped) {
            return List.of();
        }
    }

    private static List<Sample> fileSystem(Path rootfs) {
        try {
            var store = Files.getFileStore(rootfs);
            var labels = Map.of("device", store.name(), "fstype", store.type(), "mountpoint", "/");
            return List.of(
                    new Sample(Metric.FILESYSTEM_SIZE, labels, (double) store.getTotalSpace()),
                    new Sample(
                            Metric.FILESYSTEM_FREE, labels, (double) store.getUnallocatedSpace()),
                    new Sample(
                            Metric.FILESYSTEM_AVAILABLE, labels, (double) store.getUsableSpace()));
        } catch (IOException deleted) {
            return List.of();
        }
    }
}
