package dev.pileus.runtime.lxc;

import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.lxc.ControlGroups.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Translates a container's resource limits into cgroup v1 and v2 settings.
final class ControlGroupLimits {
    private static final String ALL = "max";
    private static final String ALL_AT_FIRST = "-1";

    private static final Pattern COUNT = Pattern.compile("\\d+");
    private static final Pattern COMMA = Pattern.compile(",");

    private final int processors;

    /// @param processors the number of CPUs of the host
    ControlGroupLimits(int processors) {
        this.processors = processors;
    }

    List<String> config(ContainerSpec.Limits limits) {
        return settings(limits, false).stream()
                .map(limit ->
                        ControlGroups.setting(limit.controller(), limit.first(), limit.second()))
                .toList();
    }

    /// Applies limits to a running container.
    void apply(ContainerSpec.Limits limits, String handle, ControlGroups groups) {
        settings(limits, true)
                .forEach(limit ->
                        groups.write(limit.controller(), handle, limit.first(), limit.second()));
    }

    /// @param open whether to include unlimited resources too, which resets earlier limits
    private List<Limit> settings(ContainerSpec.Limits limits, boolean open) {
        var settings = new ArrayList<Limit>();
        if (open || !limits.cpus().isEmpty()) {
            settings.add(Limit.same("cpuset", "cpuset.cpus", cpus(limits.cpus())));
        }
        var share = limits.cpuShare();
        if (open || share.quota() >= 0) {
            settings.add(
                    Limit.of(
                            "cpu",
                            "cpu.cfs_period_us",
                            share.period() + "",
                            "cpu.max",
                            max(share)));
            settings.add(
                    Limit.of("cpu", "cpu.cfs_quota_us", share.quota() + "", "cpu.max", max(share)));
        }
        if (open || limits.memory().isPresent()) {
            var present = limits.memory().isPresent();
            var bytes = Long.toString(limits.memory().orElse(0));
            settings.add(
                    Limit.of(
                            "memory",
                            "memory.limit_in_bytes",
                            present ? bytes : ALL_AT_FIRST,
                            "memory.max",
                            present ? bytes : ALL));
        }
        if (open || limits.processes().isPresent()) {
            var count = limits.processes().isPresent() ? "" + limits.processes().getAsInt() : ALL;
            settings.add(Limit.same("pids", "pids.max", count));
        }
        return settings;
    }

    private static String max(ContainerSpec.CpuShare share) {
        return (share.quota() < 0 ? ALL : "" + share.quota()) + " " + share.period();
    }

    /// Converts `limits.cpu` to the explicit CPU list that liblxc needs. A count selects the first
    /// CPUs. A list is reduced to the CPUs that this host has, which matters after a migration; if
    /// none remain, all CPUs are used.
    String cpus(String wanted) {
        if (COUNT.matcher(wanted).matches()) {
            return list(IntStream.range(0, Math.clamp(Long.parseLong(wanted), 1, processors)));
        }
        var present =
                COMMA.splitAsStream(wanted)
                        .filter(part -> !part.isEmpty())
                        .flatMapToInt(this::present)
                        .distinct()
                        .toArray();
        return list(present.length == 0 ? IntStream.range(0, processors) : IntStream.of(present));
    }

    /// @param part a CPU number or range, such as `2` or `0-3`
    private IntStream present(String part) {
        var ends = part.split("-", -1);
        var first = Math.min(Long.parseLong(ends[0]), processors);
        var last = Math.min(Long.parseLong(ends[ends.length - 1]), processors - 1);
        return IntStream.rangeClosed((int) first, (int) last);
    }

    private static String list(IntStream numbers) {
        return numbers.mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    private record Limit(String controller, Setting first, Setting second) {
        static Limit of(
                String controller,
                String firstFile,
                String firstValue,
                String secondFile,
                String secondValue) {
            return new Limit(
                    controller,
                    new Setting(firstFile, firstValue),
                    new Setting(secondFile, secondValue));
        }

        static Limit same(String controller, String file, String value) {
            return of(controller, file, value, file, value);
        }
    }
}
