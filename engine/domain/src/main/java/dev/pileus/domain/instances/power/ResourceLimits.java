package dev.pileus.domain.instances.power;

import dev.pileus.api.Flags;
import dev.pileus.base.Sizes;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.ContainerSpec.CpuShare;
import dev.pileus.domain.options.ValueRule;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// Reads the `limits.*` keys of a validated configuration.
final class ResourceLimits {
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,6})%");
    private static final Pattern PERIOD = Pattern.compile("(\\d{1,9})ms/(\\d{1,9})ms");
    private static final long MICROSECONDS = 1000;

    private ResourceLimits() {}

    /// Returns the CPU, memory, swap and process limits that an instance's configuration sets.
    ///
    /// @param hostMemory supplies the host's memory size in bytes
    static ContainerSpec.Limits of(Map<String, String> config, LongSupplier hostMemory) {
        var processes = config.getOrDefault("limits.processes", "");
        var memory = memory(config.getOrDefault("limits.memory", ""), hostMemory);
        return new ContainerSpec.Limits(
                config.getOrDefault("limits.cpu", ""),
                share(config.getOrDefault("limits.cpu.allowance", "")),
                memory,
                swap(config.getOrDefault("limits.memory.swap", ""), memory.isPresent()),
                processes.isEmpty()
                        ? OptionalInt.empty()
                        : OptionalInt.of(Integer.parseInt(processes)));
    }

    /// Parses `limits.cpu.allowance`: a percentage as a CPU weight, and a value such as
    /// `25ms/100ms` as a quota and period.
    private static CpuShare share(String allowance) {
        var all = CpuShare.ALL;
        var percent = PERCENT.matcher(allowance);
        if (percent.matches()) {
            return new CpuShare(all.quota(), all.period(), Integer.parseInt(percent.group(1)));
        }
        var period = PERIOD.matcher(allowance);
        return period.matches()
                ? new CpuShare(
                        Long.parseLong(period.group(1)) * MICROSECONDS,
                        Long.parseLong(period.group(2)) * MICROSECONDS,
                        all.weight())
                : all;
    }

    private static OptionalLong memory(String limit, LongSupplier hostMemory) {
        var percent = PERCENT.matcher(limit);
        return percent.matches()
                ? OptionalLong.of(hostMemory.getAsLong() * Long.parseLong(percent.group(1)) / 100)
                : Sizes.parse(limit);
    }

    /// Returns the swap limit in bytes for `limits.memory.swap`. With a memory limit, swap is
    /// allowed only if the value is a size; without one, only `false` restricts swap.
    private static OptionalLong swap(String value, boolean memoryLimited) {
        var isFlag = ValueRule.bool().complaint(value).isEmpty();
        if (memoryLimited) {
            return OptionalLong.of(isFlag ? 0 : Sizes.parse(value).orElse(0));
        }
        return isFlag && !Flags.isOn(value) ? OptionalLong.of(0) : OptionalLong.empty();
    }
}
