package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.domain.profiles.InstanceOptions;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.domain.projects.StoredProject;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Enforces a project's `restricted.*` keys on its instances. Anything that the keys do not allow
/// is forbidden, so that the project's users cannot gain access to the host. Violations fail with
/// 403 and the messages of LXD and Incus.
public final class Restrictions {
    private static final String ALLOW = "allow";
    private static final String BLOCK = "block";
    private static final String ISOLATED = "security.idmap.isolated";
    private static final String MANAGED = "managed";
    private static final Set<String> LOW_LEVEL =
            Set.of(
                    "boot.host_shutdown_action",
                    "boot.host_shutdown_timeout",
                    "limits.memory.swap",
                    InstanceOptions.KERNEL_MODULES,
                    "raw.lxc",
                    "security.idmap.base",
                    "security.idmap.size");

    /// Matches the keys that the server maintains: cluster group, evacuation origin and last state.
    private static final Pattern SERVER_KEYS =
            Pattern.compile("volatile\\.(cluster|evacuate|last_state)\\..+");

    private final StoredProject project;
    private final boolean restricted;

    private Restrictions(StoredProject project) {
        this.project = project;
        this.restricted = Flags.isOn(project.config().getOrDefault("restricted", ""));
    }

    public static Restrictions of(StoredProject project) {
        return new Restrictions(project);
    }

    /// Returns the requested keys. For a restricted client, the server-maintained keys keep their
    /// current values, since they decide which member an instance returns to and whether it starts.
    ///
    /// @param present the current keys
    public static Map<String, String> withServerKeys(
            Map<String, String> wanted, Map<String, String> present) {
        if (Caller.current().map(Caller::isUnrestricted).orElse(true)) {
            return wanted;
        }
        var kept = Options.without(wanted, SERVER_KEYS.asMatchPredicate());
        kept.putAll(Options.only(present, SERVER_KEYS.asMatchPredicate()));
        return kept;
    }

    /// Checks the expanded configuration and devices against the restrictions.
    ///
    /// @throws ApiException 403
    public void check(Map<String, String> config, Map<String, Map<String, String>> devices) {
        if (!restricted) {
            return;
        }
        if (is("containers.privilege", "isolated")
                && !Flags.isOn(config.getOrDefault(ISOLATED, ""))) {
            throw refused(ISOLATED, "Non-isolated containers are forbidden");
        }
        checkProfile(config, devices);
    }

    /// Checks keys and devices that may be only a part of an instance's.
    ///
    /// @throws ApiException 403
    public void checkProfile(Map<String, String> config, Map<String, Map<String, String>> devices) {
        if (restricted) {
            new TreeMap<>(config).forEach(this::checkKey);
            new TreeMap<>(devices).forEach(this::checkDevice);
        }
    }

    private void checkKey(String key, String value) {
        var yes = Flags.isOn(value);
        if (key.equals("security.privileged") && yes && !is("containers.privilege", ALLOW)) {
            throw refused(key, "Privileged containers are forbidden");
        }
        if (key.equals("security.nesting") && yes && !is("containers.nesting", ALLOW)) {
            throw refused(key, "Container nesting is forbidden");
        }
        if ((key.equals(InstanceOptions.MKNOD) || key.equals(InstanceOptions.SETXATTR))
                && yes
                && word("containers.interception", BLOCK).equals(BLOCK)) {
            throw refused(key, "Container syscall interception is forbidden");
        }
        if (key.equals(IdMapping.KEY) && !is("containers.lowlevel", ALLOW)) {
            IdMapping.parse(value).forEach(this::checkHostIds);
        }
        if (LOW_LEVEL.contains(key) && !is("containers.lowlevel", ALLOW)) {
            throw refused(key, "Use of low-level config is forbidden");
        }
    }

    private void checkHostIds(IdMapping mapping) {
        var allowed = mapping.kind() == IdMapping.Kind.UID ? "idmap.uid" : "idmap.gid";
        if (!mapping.onHost().isWithin(word(allowed, ""))) {
            throw refused(
                    IdMapping.KEY,
                    "Host IDs outside restricted.%s are forbidden".formatted(allowed));
        }
    }

    private void requireType(String name, String type, String why) {
        if (!is("devices." + type, ALLOW)) {
            throw refused(name, why);
        }
    }

    private void checkDevice(String name, Map<String, String> keys) {
        switch (keys.getOrDefault("type", "")) {
            case "disk" -> {
                if (!keys.getOrDefault("pool", "").isEmpty()) {
                    project.requirePool(keys.getOrDefault("pool", ""));
                }
                if (!InstanceVolumes.isRoot(keys)) {
                    checkDisk(name, keys);
                }
            }
            case "nic" -> checkNic(name, keys);
            case "proxy" -> requireType(name, "proxy", "Proxy devices are forbidden");
            case UnixDevice.CHARACTER ->
                    requireType(name, UnixDevice.CHARACTER, "Unix character devices are forbidden");
            case UnixDevice.BLOCK ->
                    requireType(name, UnixDevice.BLOCK, "Unix block devices are forbidden");
            default -> {}
        }
    }

    private void checkDisk(String name, Map<String, String> keys) {
        switch (word("devices.disk", MANAGED)) {
            case BLOCK -> throw refused(name, "Disk devices are forbidden");
            case ALLOW -> checkPath(name, keys);
            default -> {
                if (keys.getOrDefault("pool", "").isEmpty()) {
                    throw refused(name, "Attaching disks not backed by a pool is forbidden");
                }
            }
        }
    }

    /// Checks a host path disk: no ID shifting, and only sources in `restricted.devices.disk.paths`
    /// if that is set.
    private void checkPath(String name, Map<String, String> keys) {
        if (keys.getOrDefault("pool", "").isEmpty()) {
            if (Flags.isOn(keys.getOrDefault("shift", ""))) {
                // Rejects `shift`: setuid programs written by the container would belong to the
                // host's root.
                throw refused(
                        name,
                        "Shifting the owners of the host's files is forbidden in any restricted project");
            }
            within(name, Path.of(keys.getOrDefault("source", "")));
        }
    }

    /// Returns the host directory that a disk's source must stay in, also after resolving links.
    ///
    /// @throws ApiException 403 if the source lies elsewhere
    public Path within(String disk, Path source) {
        var paths = restricted ? word("devices.disk.paths", "") : "";
        if (paths.isEmpty()) {
            return Path.of("/");
        }
        return Arrays.stream(paths.split(",", -1))
                .map(path -> Path.of(path.strip()))
                .filter(path -> path.isAbsolute() && source.normalize().startsWith(path))
                // Confines the disk's source to the outermost matching directory of
                // `restricted.devices.disk.paths`. A nested one is no safe boundary, since users
                // can replace it with a symbolic link.
                .min(Comparator.comparingInt(Path::getNameCount))
                .orElseThrow(() ->
                        refused(disk, "Disk source path \"%s\" is forbidden".formatted(source)));
    }

    private void checkNic(String name, Map<String, String> keys) {
        if (keys.containsKey("host_name")) {
            throw refused(
                    name,
                    "Choosing the names of interfaces on the host is forbidden in any restricted project");
        }
        var network = keys.getOrDefault("network", keys.getOrDefault("parent", ""));
        if (!network.isEmpty()) {
            project.requireNetwork(network);
        }
        switch (word("devices.nic", MANAGED)) {
            case BLOCK -> throw refused(name, "Network devices are forbidden");
            case ALLOW -> {}
            default -> {
                if (keys.getOrDefault("network", "").isEmpty()) {
                    throw refused(name, "Only managed network devices are allowed");
                }
            }
        }
    }

    /// Checks that the project allows member targeting. Unrestricted callers may always target.
    ///
    /// @throws ApiException 403
    public void checkTarget() {
        var mayDoAll = Caller.current().map(Caller::isUnrestricted).orElse(true);
        if (restricted && !mayDoAll && !is("cluster.target", ALLOW)) {
            throw new ApiException(403, "This project doesn't allow cluster member targeting");
        }
    }

    /// Refuses snapshots of instances and volumes where the project does not allow them.
    ///
    /// @throws ApiException 403
    public void checkSnapshots() {
        if (restricted && !is("snapshots", ALLOW)) {
            throw new ApiException(
                    403,
                    "Project \"%s\" doesn't allow for snapshot creation".formatted(project.name()));
        }
    }

    /// Refuses backups of instances and volumes where the project does not allow them.
    ///
    /// @throws ApiException 403
    public void checkBackups() {
        if (restricted && !is("backups", ALLOW)) {
            throw new ApiException(
                    403,
                    "Project \"%s\" doesn't allow for backup creation".formatted(project.name()));
        }
    }

    private boolean is(String key, String value) {
        return word(key, "").equals(value);
    }

    private String word(String key, String usual) {
        var value = project.config().getOrDefault("restricted." + key, "");
        return value.isEmpty() ? usual : value;
    }

    private ApiException refused(String what, String why) {
        return new ApiException(
                403,
                "Project \"%s\" does not allow \"%s\": %s".formatted(project.name(), what, why));
    }
}
