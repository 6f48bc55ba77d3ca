package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Accesses the cgroups of this member's containers. They share one parent group per member, so
/// containers can be found, measured and frozen without running a program. Supports cgroup v1, v2
/// and hybrid hosts.
final class ControlGroups {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    /// Suffix of the sibling group that holds a container's LXC monitor process.
    private static final String MONITOR = ".monitor";

    static final String INNER = "ns";

    private final String base;
    private final List<String> groupsOfInit;

    /// Caches the member's directory by controller; a host's hierarchies do not change.
    private final Map<String, Path> folders = new ConcurrentHashMap<>();

    /// Accesses the container cgroups below one parent group.
    ///
    /// @param base the name of the parent group, unique among the members on this host
    ControlGroups(String base) {
        this.base = base;
        groupsOfInit = HostFiles.ofThisHost().lines("proc/1/cgroup");
    }

    /// Returns the LXC configuration lines that assign a container its cgroups.
    List<String> config(String handle) {
        return List.of(
                "lxc.cgroup.dir.monitor = " + base + "/" + handle + MONITOR,
                "lxc.cgroup.dir.container = " + base + "/" + handle,
                "lxc.cgroup.dir.container.inner = " + INNER);
    }

    /// Returns the LXC configuration line for the cgroup version that a controller uses.
    ///
    /// @param first the file and value in cgroup v1
    /// @param second the file and value in cgroup v2
    static String setting(String controller, Setting first, Setting second) {
        return isV1(controller)
                ? "lxc.cgroup.%s = %s".formatted(first.file(), first.value())
                : "lxc.cgroup2.%s = %s".formatted(second.file(), second.value());
    }

    /// Returns the configuration line for a setting that is identical in cgroup v1 and v2.
    static String setting(String controller, String file, String value) {
        var setting = new Setting(file, value);
        return setting(controller, setting, setting);
    }

    record Setting(String file, String value) {}

    static boolean isV1(String controller) {
        return Files.isDirectory(ROOT.resolve(controller))
                && !Files.exists(ROOT.resolve("cgroup.controllers"));
    }

    /// Returns the handles of the containers with at least one process.
    List<String> populated() {
        return children(folder("freezer")).stream()
                .map(group -> group.getFileName().toString())
                .filter(name -> !name.endsWith(MONITOR))
                .filter(this::isPopulated)
                .toList();
    }

    boolean isPopulated(String handle) {
        var events = read(unified().resolve(handle).resolve("cgroup.events"));
        if (events.isPresent()) {
            return events.get().contains("populated 1");
        }
        var group = folder("freezer").resolve(handle);
        return Stream.of(group, group.resolve(INNER))
                .map(folder -> read(folder.resolve("cgroup.procs")))
                .anyMatch(processes -> processes.isPresent() && !processes.get().isEmpty());
    }

    boolean isFrozen(String handle) {
        return isV1("freezer")
                ? read(group("freezer", handle).resolve("freezer.state"))
                        .orElse("")
                        .equals("FROZEN")
                : read(group("freezer", handle).resolve("cgroup.events"))
                        .orElse("")
                        .contains("frozen 1");
    }

    /// Requests a freeze or thaw, which completes asynchronously: poll [#isFrozen] afterwards.
    void freeze(String handle, boolean frozen) {
        if (isV1("freezer")) {
            write(group("freezer", handle).resolve("freezer.state"), frozen ? "FROZEN" : "THAWED");
        } else {
            write(group("freezer", handle).resolve("cgroup.freeze"), frozen ? "1" : "0");
        }
    }

    /// Reads a number from a controller's v1 or v2 file; empty if it is missing or holds `max`.
    OptionalLong number(String controller, String handle, String first, String second) {
        var file = group(controller, handle).resolve(isV1(controller) ? first : second);
        return number(read(file));
    }

    /// Returns the container's CPU time in nanoseconds.
    long processorTime(String handle) {
        if (isV1("cpuacct")) {
            return number("cpuacct", handle, "cpuacct.usage", "").orElse(0);
        }
        return read(group("cpu", handle).resolve("cpu.stat"))
                .orElse("")
                .lines()
                .filter(line -> line.startsWith("usage_usec "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)) * 1000)
                .findFirst()
                .orElse(0);
    }

    void write(String controller, String handle, Setting first, Setting second) {
        var setting = isV1(controller) ? first : second;
        var outer = group(controller, handle).resolve(setting.file());
        var inner = group(controller, handle).resolve(INNER).resolve(setting.file());
        if (controller.equals("cpuset") && isV1(controller) && Files.exists(inner)) {
            // Widens the outer cpuset to the old and new CPUs first, since the inner cpuset must
            // stay a subset of it.
            write(outer, read(outer).map(old -> old + ",").orElse("") + setting.value());
            write(inner, setting.value());
        }
        write(outer, setting.value());
        if (setting.file().equals("devices.allow") && Files.exists(inner)) {
            // Repeats the rule, since only denials propagate to existing groups.
            write(inner, setting.value());
        }
    }

    /// Reads a controller's v1 or v2 file; an empty string if it is missing.
    String text(String controller, String handle, String first, String second) {
        return read(group(controller, handle).resolve(isV1(controller) ? first : second))
                .orElse("");
    }

    /// Returns the number of CPUs that a container runs on.
    int cpuCount(String handle) {
        var cpus = text("cpuset", handle, "cpuset.effective_cpus", "cpuset.cpus.effective");
        return CpuBalancer.parse(cpus.isEmpty() ? availableCpus() : cpus).size();
    }

    /// Returns the list of the CPUs that containers can run on, such as `0-3,8`.
    String availableCpus() {
        var file = isV1("cpuset") ? "cpuset.effective_cpus" : "cpuset.cpus.effective";
        return read(folder("cpuset").resolveSibling(file))
                .filter(list -> !list.isEmpty())
                .or(() -> read(Path.of("/sys/devices/system/cpu/online")))
                .orElseGet(() -> "0-" + (Runtime.getRuntime().availableProcessors() - 1));
    }

    /// Returns whether the kernel accounts swap. The root group of cgroup v2 has no limit files, so
    /// its children are checked too.
    static boolean limitsSwap() {
        return isV1("memory")
                ? Files.exists(ROOT.resolve("memory/memory.memsw.limit_in_bytes"))
                : hierarchies().stream()
                        .anyMatch(group -> Files.exists(group.resolve("memory.swap.max")));
    }

    /// Returns the PIDs in a container, including those in nested containers.
    List<Long> processes(String handle) {
        var found = new ArrayList<Long>();
        walk(
                group("freezer", handle),
                group ->
                        read(group.resolve("cgroup.procs"))
                                .orElse("")
                                .lines()
                                .map(Long::parseLong)
                                .forEach(found::add));
        return found;
    }

    /// Visits a group and its nested groups, the innermost first. Unlike [Files#walk], it continues
    /// when a group is removed meanwhile, so a visited group may not exist.
    static void walk(Path group, Consumer<Path> visit) {
        for (var child : children(group)) {
            walk(child, visit);
        }
        visit.accept(group);
    }

    private static List<Path> children(Path group) {
        try (var entries = Files.list(group)) {
            return entries.filter(Files::isDirectory).toList();
        } catch (IOException | UncheckedIOException gone) {
            return List.of();
        }
    }

    /// Whether a process belongs to a container.
    boolean holds(String handle, long process) {
        var path = "/" + base + "/" + handle + "/";
        return read(Path.of("/proc", Long.toString(process), "cgroup"))
                .orElse("")
                .lines()
                .anyMatch(group -> (group + "/").contains(path));
    }

    /// Removes the member's parent group from each hierarchy where it is empty.
    void tidy() {
        hierarchies().forEach(hierarchy -> remove(within(hierarchy)));
    }

    /// Removes the groups left by a failed start or a killed monitor, since liblxc creates a
    /// container's groups only if they do not exist.
    void discard(String handle) {
        for (var hierarchy : hierarchies()) {
            for (var name : List.of(handle, handle + MONITOR)) {
                walk(within(hierarchy).resolve(name), this::remove);
            }
        }
    }

    private void remove(Path group) {
        try {
            Files.deleteIfExists(group);
        } catch (IOException inUse) {
            // Ignores the failure to delete the cgroup, which the kernel refuses while it has
            // processes or child groups.
        }
    }

    /// Returns the possible hierarchy roots: the unified one, and one per v1 controller.
    private static List<Path> hierarchies() {
        try (var controllers = Files.list(ROOT)) {
            return Stream.concat(Stream.of(ROOT), controllers).toList();
        } catch (IOException | UncheckedIOException none) {
            return List.of();
        }
    }

    private Path group(String controller, String handle) {
        return folder(controller).resolve(handle);
    }

    private Path folder(String controller) {
        return folders.computeIfAbsent(
                controller, name -> isV1(name) ? within(ROOT.resolve(name)) : unified());
    }

    private Path unified() {
        var beside = ROOT.resolve("unified");
        return within(Files.isDirectory(beside) ? beside : ROOT);
    }

    /// Returns this member's parent group in a hierarchy. liblxc creates it below the group of PID
    /// 1, which is not the hierarchy's root when the host is itself a container.
    private Path within(Path hierarchy) {
        var name = hierarchy.getFileName().toString();
        return groupsOfInit.stream()
                .map(line -> line.split(":", 3))
                .filter(group -> isOf(group[1], name))
                .findFirst()
                .map(group -> group[2].replaceFirst("/init\\.scope$", ""))
                .map(group -> Path.of(hierarchy + group, base))
                .orElseGet(() -> hierarchy.resolve(base));
    }

    /// Returns whether a controller list from `/proc/1/cgroup` belongs to a hierarchy's directory.
    private static boolean isOf(String controllers, String folder) {
        return switch (folder) {
            case "cgroup", "unified" -> controllers.isEmpty();
            case "systemd" -> controllers.equals("name=systemd");
            default -> List.of(controllers.split(",")).containsAll(List.of(folder.split(",")));
        };
    }

    private static OptionalLong number(Optional<String> text) {
        if (text.isEmpty() || !text.get().matches("\\d{1,18}")) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Long.parseLong(text.get()));
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(
                    new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new ApiException(500, "Cannot set %s: %s".formatted(file, e.getMessage()));
        }
    }
}
