package dev.pileus.model.health.internal;

import dev.pileus.api.Instance;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/// Estimates the memory that instances need on another member.
public final class MemoryEstimate {
    private static final long MACHINE_DEFAULT = 1L << 30;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})(?:([kKMGTP])(i?))?B?");

    private MemoryEstimate() {}

    /// Returns the bytes for each moving instance of a member. Instances without a memory limit
    /// split `used` minus the sum of all limits. Since a limit may be far from reached, each of
    /// them counts at least `used` divided by the number of moving instances.
    public static ToLongFunction<Instance> of(List<Instance> moving, long used) {
        long unlimited = moving.stream().filter(one -> limit(one).isEmpty()).count();
        long limits = moving.stream().mapToLong(one -> limit(one).orElse(0)).sum();
        double scale = limits > used ? (double) used / limits : 1;
        long rest =
                unlimited == 0 ? 0 : Math.max((used - limits) / unlimited, used / moving.size());
        return instance -> {
            var limit = limit(instance);
            double share = instance.isVirtualMachine() ? 1 : scale;
            return limit.isPresent() ? (long) (limit.getAsLong() * share) : rest;
        };
    }

    /// Returns `limits.memory` in bytes, or 1 GiB for a virtual machine without it; empty for a
    /// container without it, or if it is a percentage.
    private static OptionalLong limit(Instance instance) {
        var text = instance.setting("limits.memory");
        if (text.isEmpty()) {
            return instance.isVirtualMachine()
                    ? OptionalLong.of(MACHINE_DEFAULT)
                    : OptionalLong.empty();
        }
        var size = SIZE.matcher(text);
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        int power =
                size.group(2) == null
                        ? 0
                        : "KMGTP".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
        double unit = Math.pow("i".equals(size.group(3)) ? 1024 : 1000, power);
        return OptionalLong.of((long) Math.min(Long.parseLong(size.group(1)) * unit, 0x1p48));
    }
}
