package dev.pileus.runtime.lxc;

import dev.pileus.domain.metrics.Metric;
import dev.pileus.domain.metrics.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Parses the kernel's statistics files of cgroup v1, cgroup v2 and network namespaces.
final class KernelCounters {
    private static final Pattern PAIR = Pattern.compile("(?m)^(\\w+) (\\d{1,20})$");
    private static final Pattern V1_DISK = Pattern.compile("(?m)^(\\d+:\\d+) (Read|Write) (\\d+)$");
    private static final Pattern V2_DISK =
            Pattern.compile("(?m)^(\\d+:\\d+) rbytes=(\\d+) wbytes=(\\d+) rios=(\\d+) wios=(\\d+)");

    /// A line of `/proc/net/dev`: bytes, packets, errors and drops, for each direction.
    private static final Pattern INTERFACE =
            Pattern.compile(
                    "(?m)^ *([^\\s:]+): *(\\d+) +(\\d+) +(\\d+) +(\\d+)(?: +\\d+){4} +(\\d+) +(\\d+) +(\\d+) +(\\d+) ");

    private static final List<Metric> INTERFACE_COLUMNS =
            List.of(
                    Metric.RECEIVE_BYTES,
                    Metric.RECEIVE_PACKETS,
                    Metric.RECEIVE_ERRS,
                    Metric.RECEIVE_DROP,
                    Metric.TRANSMIT_BYTES,
                    Metric.TRANSMIT_PACKETS,
                    Metric.TRANSMIT_ERRS,
                    Metric.TRANSMIT_DROP);
    private static final List<Metric> DISK_COLUMNS =
            List.of(
                    Metric.DISK_READ_BYTES,
                    Metric.DISK_WRITTEN_BYTES,
                    Metric.DISK_READS,
                    Metric.DISK_WRITES);

    private KernelCounters() {}

    /// Parses lines of a name and a number.
    static Map<String, Double> pairs(String text) {
        var pairs = new HashMap<String, Double>();
        PAIR.matcher(text)
                .results()
                .forEach(pair -> pairs.put(pair.group(1), Double.valueOf(pair.group(2))));
        return pairs;
    }

    /// Converts `memory.stat`. In cgroup v1 only the `total_` values include the child groups.
    ///
    /// @param limit the memory limit in bytes
    /// @param usage the used memory in bytes, including the page cache
    static List<Sample> memory(String text, double limit, double usage) {
        var stat = pairs(text);
        var cached = value(stat, "cache", "file");
        // The kernel counts shared memory as cached, but cannot drop it.
        var shared = value(stat, "shmem", "shmem");
        var activeAnon = value(stat, "active_anon", "active_anon");
        var activeFile = value(stat, "active_file", "active_file");
        var inactiveAnon = value(stat, "inactive_anon", "inactive_anon");
        var inactiveFile = value(stat, "inactive_file", "inactive_file");
        return List.of(
                Sample.of(Metric.MEMORY_TOTAL, limit),
                Sample.of(Metric.MEMORY_FREE, Math.max(0, limit - usage)),
                Sample.of(
                        Metric.MEMORY_AVAILABLE,
                        Math.clamp(limit - usage + cached - shared, 0, limit)),
                Sample.of(Metric.MEMORY_CACHED, cached),
                Sample.of(Metric.MEMORY_ACTIVE_ANON, activeAnon),
                Sample.of(Metric.MEMORY_ACTIVE_FILE, activeFile),
                Sample.of(Metric.MEMORY_ACTIVE, activeAnon + activeFile),
                Sample.of(Metric.MEMORY_INACTIVE_ANON, inactiveAnon),
                Sample.of(Metric.MEMORY_INACTIVE_FILE, inactiveFile),
                Sample.of(Metric.MEMORY_INACTIVE, inactiveAnon + inactiveFile),
                Sample.of(Metric.MEMORY_DIRTY, value(stat, "dirty", "file_dirty")),
                Sample.of(Metric.MEMORY_MAPPED, value(stat, "mapped_file", "file_mapped")),
                Sample.of(Metric.MEMORY_RSS, value(stat, "rss", "anon")),
                Sample.of(Metric.MEMORY_SHMEM, shared),
                Sample.of(Metric.MEMORY_UNEVICTABLE, value(stat, "unevictable", "unevictable")),
                Sample.of(Metric.MEMORY_WRITEBACK, value(stat, "writeback", "file_writeback")));
    }

    private static double value(Map<String, Double> stat, String first, String second) {
        return stat.getOrDefault("total_" + first, stat.getOrDefault(second, 0.0));
    }

    /// Converts `cpuacct.stat` (in hundredths of a second) or `cpu.stat` (in microseconds). The
    /// latter has no values per CPU, so all time is reported for CPU 0.
    static List<Sample> cpu(String text) {
        var stat = pairs(text);
        return List.of("system", "user").stream()
                .map(mode ->
                        new Sample(
                                Metric.CPU_SECONDS,
                                Map.of("cpu", "0", "mode", mode),
                                stat.getOrDefault(mode, 0.0) / 100
                                        + stat.getOrDefault(mode + "_usec", 0.0) / 1e6))
                .toList();
    }

    /// Converts `io.stat` of cgroup v2.
    ///
    /// @param names maps a device's `MAJOR:MINOR` to its name
    static List<Sample> disks(String text, UnaryOperator<String> names) {
        return table(V2_DISK, text, DISK_COLUMNS, names);
    }

    /// Converts one of the `blkio.throttle` files of cgroup v1.
    static List<Sample> disks(String text, Metric read, Metric write, UnaryOperator<String> names) {
        return V1_DISK.matcher(text)
                .results()
                .map(line ->
                        new Sample(
                                line.group(2).equals("Read") ? read : write,
                                Map.of("device", names.apply(line.group(1))),
                                Double.parseDouble(line.group(3))))
                .toList();
    }

    /// Converts `/proc/PID/net/dev`.
    static List<Sample> interfaces(String text) {
        return table(INTERFACE, text, INTERFACE_COLUMNS, name -> name);
    }

    private static List<Sample> table(
            Pattern row, String text, List<Metric> columns, UnaryOperator<String> names) {
        var samples = new ArrayList<Sample>();
        for (var line : row.matcher(text).results().toList()) {
            var labels = Map.of("device", names.apply(line.group(1)));
            for (var i = 0; i < columns.size(); i++) {
                samples.add(
                        new Sample(columns.get(i), labels, Double.parseDouble(line.group(i + 2))));
            }
        }
        return samples;
    }
}
