package dev.pileus.model.cluster.state;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.base.Sizes;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Reads the memory that instances are configured to have, in bytes.
public final class InstanceMemory {
    private static final String LIMIT = "limits.memory";
    private static final Pattern PERCENTAGE = Pattern.compile("(\\d{1,3})%");
    private static final long MACHINE_DEFAULT = 1L << 30;

    /// Caps a limit, so that sums of limits cannot overflow.
    private static final long LARGEST = 1L << 48;

    private InstanceMemory() {}

    /// Returns `limits.memory`, or 1 GiB for a virtual machine without it; empty for a container
    /// without it, or if it is a percentage.
    public static OptionalLong limit(Instance instance) {
        var text = instance.setting(LIMIT);
        if (text.isEmpty()) {
            return instance.isVirtualMachine()
                    ? OptionalLong.of(MACHINE_DEFAULT)
                    : OptionalLong.empty();
        }
        return Sizes.parse(text).stream().map(bytes -> Math.min(bytes, LARGEST)).findFirst();
    }

    /// Returns the size of a virtual machine on a member with `total` bytes of memory.
    public static long machineSize(Instance machine, long total) {
        var percentage = PERCENTAGE.matcher(machine.setting(LIMIT));
        return percentage.matches()
                ? total * Long.parseLong(percentage.group(1)) / 100
                : limit(machine).orElse(MACHINE_DEFAULT);
    }

    /// Returns the most shared memory that the running virtual machines on a member can hold. Huge
    /// pages are no shared memory: every server counts them as used.
    public static long sharedByMachines(Collection<Instance> residents, long total) {
        return residents.stream()
                .filter(InstanceMemory::usesSharedMemory)
                .mapToLong(machine -> machineSize(machine, total))
                .sum();
    }

    /// Only Incus 7.3 and later also share the memory of machines of other architectures.
    static boolean usesSharedMemory(Instance instance) {
        return instance.isVirtualMachine()
                && instance.architecture().equals("x86_64")
                && instance.isUp()
                && !Flags.isOn(instance.setting("limits.memory.hugepages"));
    }
}
