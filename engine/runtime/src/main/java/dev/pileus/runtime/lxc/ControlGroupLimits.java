package dev.pileus.runtime.lxc;

import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.lxc.ControlGroups.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Translates a container's resource limits into cgroup v1 and v2 settings.
final class ControlGroupLimits {
    private static final String ALL = "max";
    private static final String ALL_AT_FIRST = "-1";

    private static final String MEMORY_AND_SWAP = "memory.memsw.limit_in_bytes";

    private final boolean limitsSwap;

    /// Creates the translator of limits for this host's kernel.
    ///
    /// @param limitsSwap whether the kernel accounts swap
    ControlGroupLimits(boolean limitsSwap) {
        this.limitsSwap = limitsSwap;
    }

    /// Returns the LXC configuration lines for a container's limits.
    ///
    /// @param cpus the list of CPUs that it was assigned; empty for all
    List<String> config(ContainerSpec.Limits limits, String cpus) {
        var settings = settings(limits, false);
        if (!cpus.isEmpty()) {
            settings.addFirst(Limit.same("cpuset", "cpuset.cpus", cpus));
        }
        return settings.stream()
                .map(limit ->
                        ControlGroups.setting(limit.controller(), limit.first(), limit.second()))
                .toList();
    }

    /// Applies all limits but the CPU list to a running container.
    void apply(ContainerSpec.Limits limits, String handle, ControlGroups groups) {
        if (limitsSwap && ControlGroups.isV1("memory")) {
            // Lifts the memory+swap limit first, since cgroup v1 refuses a memory limit above it.
            var open = new Setting(MEMORY_AND_SWAP, ALL_AT_FIRST);
            groups.write("memory", handle, open, open);
        }
        settings(limits, true)
                .forEach(limit ->
                        groups.write(limit.controller(), handle, limit.first(), limit.second()));
    }

    /// Returns the cgroup settings for a container's CPU time, memory, swap and process limits.
    ///
    /// @param open whether to include unlimited resources too, which resets earlier limits
    List<Limit> settings(ContainerSpec.Limits limits, boolean open) {
        var settings = new ArrayList<Limit>();
        var share = limits.cpuShare();
        if (open || share.quota() >= 0) {
            var max = (share.quota() < 0 ? ALL : "" + share.quota()) + " " + share.period();
            settings.add(Limit.of("cpu", "cpu.cfs_period_us", share.period() + "", "cpu.max", max));
            settings.add(Limit.of("cpu", "cpu.cfs_quota_us", share.quota() + "", "cpu.max", max));
        }
        if (open || share.weight() != ContainerSpec.CpuShare.ALL.weight()) {
            settings.add(weight(share.weight()));
        }
        if (open || limits.memory().isPresent()) {
            settings.add(
                    Limit.of(
                            "memory",
                            "memory.limit_in_bytes",
                            text(limits.memory(), ALL_AT_FIRST),
                            "memory.max",
                            text(limits.memory(), ALL)));
        }
        if (limitsSwap && (open || limits.swap().isPresent())) {
            settings.add(
                    Limit.of(
                            "memory",
                            MEMORY_AND_SWAP,
                            text(memoryAndSwap(limits), ALL_AT_FIRST),
                            "memory.swap.max",
                            text(limits.swap(), ALL)));
        }
        if (open || limits.processes().isPresent()) {
            var most = limits.processes().orElse(Integer.MAX_VALUE);
            // Writes "max" for a process limit above the highest PID, which the kernel would
            // refuse.
            var count = most <= 1 << 22 ? Integer.toString(most) : ALL;
            settings.add(Limit.same("pids", "pids.max", count));
        }
        return settings;
    }

    /// Scales a CPU weight in percent to `cpu.shares` of cgroup v1 (default 1024) and `cpu.weight`
    /// of v2 (default 100).
    private static Limit weight(int percent) {
        return Limit.of(
                "cpu",
                "cpu.shares",
                "" + Math.clamp(1024L * percent / 100, 2, 262_144),
                "cpu.weight",
                "" + Math.clamp(percent, 1, 10_000));
    }

    private static OptionalLong memoryAndSwap(ContainerSpec.Limits limits) {
        if (limits.memory().isEmpty() || limits.swap().isEmpty()) {
            return OptionalLong.empty();
        }
        var sum = limits.memory().getAsLong() + limits.swap().getAsLong();
        return sum < 0 ? OptionalLong.empty() : OptionalLong.of(sum);
    }

    private static String text(OptionalLong bytes, String unlimited) {
        return bytes.isPresent() ? Long.toString(bytes.getAsLong()) : unlimited;
    }

    /// One limit, as a file and value of cgroup v1 (`first`) and of v2 (`second`).
    record Limit(String controller, Setting first, Setting second) {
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
