package dev.pileus.domain.profiles;

import static dev.pileus.domain.options.ValueRule.anything;
import static dev.pileus.domain.options.ValueRule.bool;
import static dev.pileus.domain.options.ValueRule.count;
import static dev.pileus.domain.options.ValueRule.integer;
import static dev.pileus.domain.options.ValueRule.oneOf;
import static dev.pileus.domain.options.ValueRule.sizeOrPercent;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.base.CommaList;
import dev.pileus.base.Sizes;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotPattern;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Validates the configuration keys of instances and profiles. Values that the host cannot apply
/// are rejected, since they would keep the instances from starting.
public final class InstanceOptions {
    public static final String KERNEL_MODULES = "linux.kernel_modules";
    public static final String MKNOD = "security.syscalls.intercept.mknod";
    public static final String SETXATTR = "security.syscalls.intercept.setxattr";

    private static final String VOLATILE = "volatile.";

    /// The prefix of keys that hold the properties of the source image.
    private static final String IMAGE = "image.";

    private static final Pattern MAY_HAVE_LINES =
            Pattern.compile("raw\\.(idmap|lxc)|(cloud-init|user)\\..+");
    private static final Pattern CPUS =
            Pattern.compile(
                    "0*[1-9]\\d{0,8}|\\d{1,9}-\\d{1,9}|(?:\\d{1,9}+(?:-\\d{1,9}+)?+,)++(\\d{1,9}(-\\d{1,9})?)?");
    private static final Pattern ALLOWANCE =
            Pattern.compile("(\\d{1,6})%|(\\d{1,6})ms/(\\d{1,6})ms");

    /// Matches the sysctls that are namespaced, and so can be set for a single container.
    private static final String SYSCTL =
            "linux\\.sysctl\\.(net\\..+|fs\\.mqueue\\..+|kernel\\.(msg\\w+|sem|shm\\w+))";

    private static final String RESOURCE_LIMIT = "limits\\.kernel\\.";

    /// The kernel's default upper bound on open files per process (`fs.nr_open`).
    private static final long MOST_FILES = 1L << 20;

    /// The maximum size in bytes of an `environment.*` value. The kernel allows 128 KiB for one
    /// environment string.
    private static final int LONGEST_VARIABLE = 100_000;

    /// The maximum total size in bytes of the `environment.*` keys and values in an instance's
    /// local configuration. The kernel allows 2 MiB for a program's environment and arguments
    /// together.
    private static final int LARGEST_ENVIRONMENT = 1_000_000;

    private static final Pattern SOFT_AND_HARD =
            Pattern.compile("(\\d{1,18}|unlimited)(:(\\d{1,18}|unlimited))?");
    private static final Pattern LXC_LINE = Pattern.compile("\\s*(#.*|lxc\\.[\\w.-]+\\s*=.*)?");

    private static final int LONGEST_RAW = 64_000;

    /// The maximum size in characters of a profile's configuration, or of an instance's without its
    /// `volatile.*` and `image.*` keys, since members keep the configurations in use in memory.
    private static final int LARGEST = 1 << 20;

    /// The maximum number of `linux.sysctl.*` keys in a configuration, since each one is tested on
    /// the host.
    private static final int MOST_SYSCTLS = 50;

    /// Matches `raw.lxc` settings that the server manages itself or that have a dedicated key.
    private static final Pattern LXC_REFUSED =
            Pattern.compile("\\s*lxc\\.(ephemeral|idmap|log|net|prlimit|rootfs|sysctl|uts)\\b.*");

    private static final long LEAST_ID = 65_536;

    /// The minimum value of `limits.processes`, since starting a container needs several processes
    /// besides init.
    private static final int LEAST_PROCESSES = 8;

    /// The minimum value of `limits.memory`, in bytes.
    private static final long LEAST_MEMORY = 4L << 20;

    private static final String UNSUPPORTED =
            "(agent|linux|migration|nvidia|oci|raw|systemd)\\..+"
                    + "|limits\\.(cpu|disk|hugepages|kernel|memory)\\..+"
                    + "|security\\.(agent|bpffs|devlxd|guestapi|protection|sev|syscalls)\\..+"
                    + "|security\\.(csm|iommu|promote_to_idmap_owner|secureboot|sev)";

    private static final ValueRule PROCESSES = InstanceOptions::processes;
    private static final ValueRule CPU_SHARE = InstanceOptions::allowance;

    private static final Options OPTIONS =
            Options.builder()
                    .keys(
                            bool(),
                            "boot.autorestart",
                            "boot.autostart",
                            "security.devlxd",
                            "security.guestapi",
                            "security.idmap.isolated",
                            "security.nesting",
                            "security.privileged",
                            "security.protection.delete",
                            MKNOD,
                            SETXATTR)
                    .keys(
                            integer(),
                            "boot.autostart.delay",
                            "boot.autostart.priority",
                            "boot.host_shutdown_timeout",
                            "boot.stop.priority")
                    .keys(count(), "security.idmap.size")
                    .keys(InstanceOptions::firstId, "security.idmap.base")
                    .keys(
                            PROCESSES.lacking("[+-]?\\d+", "a number from 8 to 2147483647"),
                            "limits.processes")
                    .keys(oneOf("stop", "stateful-stop", "force-stop"), "boot.host_shutdown_action")
                    .keys(
                            oneOf(
                                    "auto",
                                    "migrate",
                                    "live-migrate",
                                    "refresh-migrate",
                                    "stop",
                                    "stateful-stop",
                                    "force-stop"),
                            "cluster.evacuate")
                    .keys(
                            saying("Invalid CPU limit syntax", CPUS)
                                    .lacking(
                                            "(sockets|cores|threads)=.*",
                                            "a number or a list of CPUs"),
                            "limits.cpu")
                    .keys(
                            CPU_SHARE.lacking(
                                    "[+-]?\\d+%|\\d+(ms)?/\\d+(ms)?",
                                    "1% or more, or a time such as 25ms/100ms with a period up to 1000ms"),
                            "limits.cpu.allowance")
                    .keys(InstanceOptions::memory, "limits.memory")
                    .keys(InstanceOptions::swap, "limits.memory.swap")
                    .keys(
                            anything(),
                            "cloud-init.network-config",
                            "cloud-init.user-data",
                            "cloud-init.vendor-data")
                    // Accepts the options of the NVIDIA runtime, mount interception and live
                    // migration without effect, since those features cannot be enabled on this
                    // server.
                    .keys(
                            anything(),
                            "nvidia.driver.capabilities",
                            "nvidia.require.cuda",
                            "nvidia.require.driver",
                            "security.syscalls.intercept.mount.allowed",
                            "security.syscalls.intercept.mount.fuse")
                    .keys(
                            count(),
                            "migration.incremental.memory.goal",
                            "migration.incremental.memory.iterations")
                    .keys(
                            bool(),
                            "security.syscalls.intercept.mount.shift",
                            "snapshots.schedule.stopped")
                    .keys(IdMapping::complaint, IdMapping.KEY)
                    .keys(InstanceOptions::moduleNames, KERNEL_MODULES)
                    .keys(InstanceOptions::lxcLines, "raw.lxc")
                    .keys(SnapshotPattern::complaint, "snapshots.pattern")
                    .keys(SnapshotSchedule::complaint, "snapshots.schedule")
                    .keys(Expiry::complaint, "snapshots.expiry", Expiry.MANUAL)
                    .family(InstanceOptions::variable, "environment\\.[^=\\s]+")
                    .family(softAndHard(64 << 20), RESOURCE_LIMIT + "as")
                    .family(softAndHard(16 << 20), RESOURCE_LIMIT + "data")
                    .family(softAndHard(1 << 20), RESOURCE_LIMIT + "(fsize|stack)")
                    .family(softAndHard(16), RESOURCE_LIMIT + "nproc")
                    .family(softAndHard(1), RESOURCE_LIMIT + "(cpu|rttime)")
                    .family(softAndHard(64, MOST_FILES), RESOURCE_LIMIT + "nofile")
                    .family(softAndHard(0, 40), RESOURCE_LIMIT + "nice")
                    .family(softAndHard(0, 99), RESOURCE_LIMIT + "rtprio")
                    .family(
                            softAndHard(0),
                            RESOURCE_LIMIT + "(core|locks|memlock|msgqueue|rss|sigpending)")
                    .family(anything(), SYSCTL)
                    .userKeys()
                    .unsupported(UNSUPPORTED)
                    .build();

    private InstanceOptions() {}

    /// Refuses keys and values that a profile cannot have.
    ///
    /// @throws ApiException 400
    public static void checkProfile(Map<String, String> config) {
        long size = 0;
        for (var entry : config.entrySet()) {
            size += entry.getKey().length() + entry.getValue().length();
        }
        if (size > LARGEST) {
            throw new ApiException(400, "The configuration is larger than 1 MiB");
        }
        if (config.keySet().stream().filter(key -> key.startsWith("linux.sysctl.")).count()
                > MOST_SYSCTLS) {
            throw new ApiException(400, "Too many keys of linux.sysctl");
        }
        new TreeMap<>(config)
                .forEach((key, value) -> {
                    if (key.startsWith(VOLATILE)) {
                        throw new ApiException(400, "Volatile keys can only be set on instances");
                    }
                    if (UnsupportedKeys.asksForNothing("instance", key, value)) {
                        return;
                    }
                    if (OPTIONS.lacks(key) || UnsupportedKeys.has("instance", key)) {
                        throw new ApiException(
                                400,
                                "Configuration key \"%s\" is not supported by this server"
                                        .formatted(key));
                    }
                    OPTIONS.rule(key)
                            .orElseThrow(() ->
                                    new ApiException(400, "Unknown configuration key: " + key))
                            .require(value, "");
                    if (!MAY_HAVE_LINES.matcher(key).matches()
                            && value.chars().anyMatch(Character::isISOControl)) {
                        throw new ApiException(
                                400, "The value of \"%s\" has a control character".formatted(key));
                    }
                });
    }

    /// Validates an instance's local configuration, which may also have volatile and image keys.
    ///
    /// @throws ApiException 400
    public static void checkInstance(Map<String, String> config) {
        var settings = new TreeMap<>(config);
        requireStartable(settings);
        settings.keySet().removeIf(key -> key.startsWith(VOLATILE) || key.startsWith(IMAGE));
        checkProfile(settings);
    }

    /// Returns whether an instance may use the guest socket. Incus and LXD name the key
    /// differently; either one turns it off.
    public static boolean hasGuestApi(Map<String, String> config) {
        return Stream.of("security.guestapi", "security.devlxd")
                .map(key -> config.getOrDefault(key, ""))
                .allMatch(value -> value.isEmpty() || Flags.isOn(value));
    }

    /// Rejects invalid interface names in volatile keys, and an environment that is too large.
    private static void requireStartable(Map<String, String> config) {
        var environment = 0;
        for (var entry : config.entrySet()) {
            var key = entry.getKey();
            if (key.startsWith(VOLATILE)
                    && key.endsWith(".name")
                    && !entry.getValue().isEmpty()
                    && !Devices.isInterface(entry.getValue())) {
                throw new ApiException(400, "No interface can have the name in \"" + key + "\"");
            }
            if (key.startsWith("environment.")) {
                environment +=
                        key.length() + entry.getValue().getBytes(StandardCharsets.UTF_8).length;
            }
        }
        if (environment > LARGEST_ENVIRONMENT) {
            throw new ApiException(400, "The environment variables are too long together");
        }
    }

    /// Returns the names in `linux.kernel_modules`.
    public static List<String> kernelModules(Map<String, String> config) {
        return commaSeparated(config.getOrDefault(KERNEL_MODULES, "")).toList();
    }

    private static Stream<String> commaSeparated(String list) {
        return CommaList.items(list).stream().distinct();
    }

    /// Rejects names that `modprobe` would take for an option, a parameter or a path.
    private static Optional<String> moduleNames(String value) {
        return commaSeparated(value)
                .filter(name -> !name.matches("\\w[\\w-]{0,63}"))
                .findFirst()
                .map("Invalid kernel module name \"%s\""::formatted);
    }

    private static ValueRule saying(String complaint, Pattern pattern) {
        return value ->
                pattern.matcher(value).matches() ? Optional.empty() : Optional.of(complaint);
    }

    /// Rejects an ID map base below 65536, since those IDs belong to the host's users.
    private static Optional<String> firstId(String value) {
        return value.matches("\\d{5,10}") && Long.parseLong(value) >= LEAST_ID
                ? Optional.empty()
                : Optional.of("The first id must be %d or more: %s".formatted(LEAST_ID, value));
    }

    private static Optional<String> processes(String value) {
        var isFine = value.matches("\\d{1,10}") && Long.parseLong(value) <= Integer.MAX_VALUE;
        return isFine && Long.parseLong(value) >= LEAST_PROCESSES
                ? Optional.empty()
                : Optional.of("Invalid value: " + value);
    }

    /// Validates `limits.cpu.allowance`: a percentage, or a quota and period. The kernel accepts
    /// periods up to one second.
    private static Optional<String> allowance(String value) {
        var parts = ALLOWANCE.matcher(value);
        if (!parts.matches()) {
            return Optional.of("Invalid value: " + value);
        }
        var isFine =
                parts.group(1) != null
                        ? Long.parseLong(parts.group(1)) > 0
                        : Long.parseLong(parts.group(2)) > 0
                                && Long.parseLong(parts.group(3)) > 0
                                && Long.parseLong(parts.group(3)) <= 1000;
        return isFine ? Optional.empty() : Optional.of("Invalid value: " + value);
    }

    private static Optional<String> memory(String value) {
        return sizeOrPercent()
                .complaint(value)
                .or(() ->
                        value.matches("0+%")
                                        || Sizes.parse(value).orElse(Long.MAX_VALUE) < LEAST_MEMORY
                                ? Optional.of("No instance starts with so little memory: " + value)
                                : Optional.empty());
    }

    private static Optional<String> swap(String value) {
        return bool().complaint(value).isEmpty()
                        || (ValueRule.size().complaint(value).isEmpty()
                                && Sizes.parse(value).isPresent())
                ? Optional.empty()
                : Optional.of("limits.memory.swap must be true, false or a size: " + value);
    }

    private static Optional<String> variable(String value) {
        return value.getBytes(StandardCharsets.UTF_8).length > LONGEST_VARIABLE
                ? Optional.of("The value of an environment variable is too long")
                : Optional.empty();
    }

    private static ValueRule softAndHard(long least) {
        return softAndHard(least, Long.MAX_VALUE);
    }

    /// Returns a rule for a `soft[:hard]` resource limit. Below `least` no instance starts; above
    /// `most` the kernel rejects it.
    private static ValueRule softAndHard(long least, long most) {
        return value -> softAndHard(value, least, most);
    }

    private static Optional<String> softAndHard(String value, long least, long most) {
        if (!SOFT_AND_HARD.matcher(value).matches()) {
            return Optional.of("Invalid value: " + value);
        }
        var limits =
                Stream.of(value.split(":", -1))
                        .map(limit ->
                                limit.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(limit))
                        .toList();
        if (limits.getFirst() < least) {
            return Optional.of("No instance starts with less than %d: %s".formatted(least, value));
        }
        if (limits.getLast() > most) {
            return Optional.of("The most is %d: %s".formatted(most, value));
        }
        return limits.getFirst() <= limits.getLast()
                ? Optional.empty()
                : Optional.of("The soft limit is above the hard one: " + value);
    }

    private static Optional<String> lxcLines(String value) {
        if (value.length() > LONGEST_RAW) {
            return Optional.of("The value of raw.lxc is too long");
        }
        return value.lines()
                .filter(line ->
                        !LXC_LINE.matcher(line).matches() || LXC_REFUSED.matcher(line).matches())
                .findFirst()
                .map(line ->
                        LXC_REFUSED.matcher(line).matches()
                                ? "This setting of raw.lxc is not supported by this server: " + line
                                : "Invalid raw.lxc, not a setting that can be made: " + line);
    }
}
