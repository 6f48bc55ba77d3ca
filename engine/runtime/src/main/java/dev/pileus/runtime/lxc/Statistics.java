package dev.pileus.runtime.lxc;

import dev.pileus.api.InstanceState;
import dev.pileus.domain.instances.PowerState;
import dev.pileus.runtime.HostFiles;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads the resource usage of containers from cgroups and `/proc`.
final class Statistics {
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern BANDWIDTH = Pattern.compile("(\\d+) (\\d+)");
    private static final long BILLION = 1_000_000_000L;

    /// Clock ticks per second (`USER_HZ`), the same on all architectures.
    private static final long TICKS = 100;

    /// Index of `starttime` among the fields of `/proc/PID/stat` that follow the command name.
    private static final int START = 19;

    private final ControlGroups groups;
    private final HostFiles files = HostFiles.ofThisHost();

    Statistics(ControlGroups groups) {
        this.groups = groups;
    }

    InstanceState state(String handle, PowerState power, long pid) {
        return new InstanceState(
                power.status(),
                power.code(),
                Map.of(),
                memory(handle),
                new InstanceState.Cpu(
                        groups.processorTime(handle),
                        allocatedTime(bandwidth(handle), groups.cpuCount(handle))),
                ProcessInterfaces.of(pid),
                pid,
                processes(handle),
                startedAt(pid));
    }

    /// Returns the CPU time that a container may use, in nanoseconds per second.
    ///
    /// @param bandwidth the quota and the period; without a limit, the quota is `max` or `-1`
    static long allocatedTime(String bandwidth, int cpus) {
        var limit = BANDWIDTH.matcher(bandwidth);
        return limit.matches()
                ? Math.round(
                        Double.parseDouble(limit.group(1))
                                * BILLION
                                / Double.parseDouble(limit.group(2)))
                : cpus * BILLION;
    }

    private String bandwidth(String handle) {
        var text = groups.text("cpu", handle, "cpu.cfs_quota_us", "cpu.max");
        return ControlGroups.isV1("cpu")
                ? text + " " + groups.text("cpu", handle, "cpu.cfs_period_us", "")
                : text;
    }

    InstanceState.Memory memory(String handle) {
        var usage = groups.number("memory", handle, "memory.usage_in_bytes", "memory.current");
        var peak = groups.number("memory", handle, "memory.max_usage_in_bytes", "memory.peak");
        var limit = groups.number("memory", handle, "memory.limit_in_bytes", "memory.max");
        var swap = groups.number("memory", handle, "", "memory.swap.current");
        var swapPeak = groups.number("memory", handle, "", "memory.swap.peak");
        return new InstanceState.Memory(
                usage.orElse(0),
                peak.orElse(0),
                Math.min(limit.orElse(Long.MAX_VALUE), hostMemory()),
                swap.orElse(0),
                swapPeak.orElse(0));
    }

    int processes(String handle) {
        var counted = groups.number("pids", handle, "pids.current", "pids.current");
        return counted.isPresent()
                ? Math.toIntExact(counted.getAsLong())
                : groups.processes(handle).size();
    }

    private long hostMemory() {
        return files.lines("proc/meminfo").stream()
                .filter(line -> line.startsWith("MemTotal:"))
                .mapToLong(line -> Long.parseLong(SPACES.split(line, -1)[1]) * 1024)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    Instant startedAt(long pid) {
        var stat = files.text("proc/" + pid + "/stat").orElse("");
        var fields = SPACES.split(stat.substring(stat.lastIndexOf(')') + 1).strip(), -1);
        if (fields.length <= START) {
            return Instant.EPOCH;
        }
        var boot =
                files.lines("proc/stat").stream()
                        .filter(line -> line.startsWith("btime "))
                        .mapToLong(line -> Long.parseLong(line.substring("btime ".length())))
                        .findFirst()
                        .orElse(0);
        return Instant.ofEpochSecond(boot + Long.parseLong(fields[START]) / TICKS);
    }
}
