package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.posix.DeviceNumber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The configuration that liblxc reads, made from a [ContainerSpec]. Its disks are not in it:
/// [LxcDevices] mounts them.
final class LxcConfig {
    private static final Logger LOG = LoggerFactory.getLogger(LxcConfig.class);
    static final Path SECCOMP = Path.of("/usr/share/lxc/config/common.seccomp");

    private static final Set<String> OF_32_BITS =
            Set.of("i686", "armv6l", "armv7l", "armv8l", "ppc", "mips", "riscv32");

    /// Host devices that containers may open, as in LXD and Incus: null, zero, full, random,
    /// terminals, FUSE and TUN. Others are denied, since images and volumes may contain device
    /// nodes.
    private static final List<String> DEVICES =
            List.of(
                    "b *:* m",
                    "c *:* m",
                    "c 1:3 rwm",
                    "c 1:5 rwm",
                    "c 1:7 rwm",
                    "c 1:8 rwm",
                    "c 1:9 rwm",
                    "c 5:0 rwm",
                    "c 5:2 rwm",
                    "c 136:* rwm",
                    "c 10:200 rwm",
                    "c 10:229 rwm");

    /// [LxcAppArmor] also drops `mac_admin`, unless it reaches only the container's own profiles.
    private static final String DANGEROUS = "sys_time sys_module sys_rawio mac_override";

    private final List<String> lines = new ArrayList<>();

    private LxcConfig() {}

    /// Returns the text of a container's liblxc configuration file.
    ///
    /// @param idmap the `lxc.idmap` lines; empty for a privileged container
    /// @param limits the lines of its resource limits
    static String of(
            ContainerSpec launch,
            List<String> idmap,
            ControlGroups groups,
            List<String> limits,
            KernelMounts mounts,
            LxcFolders folders) {
        var config = new LxcConfig();
        config.system(launch);
        config.seccomp(launch, folders);
        config.identity(launch, idmap);
        groups.config(launch.handle()).forEach(config.lines::add);
        config.devices(launch);
        config.lines.addAll(limits);
        config.logs(folders.logs(launch.handle()));
        config.set("lxc.mount.auto", mounts.automatic(launch));
        mounts.entries(launch, folders.guestApi().resolve(launch.handle()))
                .forEach(entry -> config.set("lxc.mount.entry", entry));
        config.nics(launch.nics());
        // Quotes the environment variables, since liblxc trims blanks.
        new TreeMap<>(launch.environment())
                .forEach((key, value) ->
                        config.set("lxc.environment", "\"" + key + "=" + value + "\""));
        new TreeMap<>(launch.sysctls()).forEach((key, value) -> config.sysctl(key, value));
        new TreeMap<>(launch.resources())
                .forEach((key, value) -> config.set("lxc.prlimit." + key, value));
        launch.raw().forEach(config.lines::add);
        return String.join("\n", config.lines) + "\n";
    }

    private void system(ContainerSpec launch) {
        set("lxc.uts.name", launch.hostName());
        set("lxc.rootfs.path", "dir:" + launch.rootfs());
        if (!launch.architecture().isEmpty()) {
            set("lxc.arch", OF_32_BITS.contains(launch.architecture()) ? "linux32" : "linux64");
        }
        set("lxc.autodev", "1");
        set("lxc.tty.max", "0");
        set("lxc.pty.max", "1024");
    }

    private void seccomp(ContainerSpec launch, LxcFolders folders) {
        if (launch.grants().intercepts()) {
            set("lxc.seccomp.profile", folders.seccompPolicy(launch.handle()).toString());
            set("lxc.seccomp.notify.proxy", "unix:" + folders.seccompSocket());
            // Without this, liblxc skips the policy if the daemon itself runs under a filter.
            set("lxc.seccomp.allow_nesting", "1");
        } else if (Files.isReadable(SECCOMP)) {
            set("lxc.seccomp.profile", SECCOMP.toString());
            set("lxc.seccomp.allow_nesting", launch.nesting() ? "1" : "0");
        }
    }

    private void devices(ContainerSpec launch) {
        lines.add(ControlGroups.setting("devices", "devices.deny", "a"));
        DEVICES.forEach(this::allow);
        if (launch.privileged()) {
            // Allows the host's console, since nested runtimes add this rule to their own cgroups.
            // In a user namespace they add none, and the container's console is a pseudo-terminal.
            allow("c 5:1 rwm");
        }
    }

    /// Returns whether every container may open a device.
    static boolean allowsAlways(DeviceNumber device) {
        return DEVICES.contains(device + " rwm")
                || (!device.block() && DEVICES.contains("c " + device.major() + ":* rwm"));
    }

    private void allow(String rule) {
        lines.add(ControlGroups.setting("devices", "devices.allow", rule));
    }

    private void identity(ContainerSpec launch, List<String> idmap) {
        if (launch.privileged()) {
            set("lxc.cap.drop", DANGEROUS);
            return;
        }
        lines.addAll(idmap);
        // Mounts the root with nodev, since device nodes in an image would give access to the
        // host's devices. Where nodes can be created, the devices cgroup alone decides.
        set("lxc.rootfs.options", "idmap=container" + (launch.grants().mknod() ? "" : ",nodev"));
    }

    private void logs(Path logs) {
        set("lxc.log.file", logs.resolve("lxc.log").toString());
        set("lxc.log.level", "WARN");
        set("lxc.console.logfile", logs.resolve("console.log").toString());
        set("lxc.console.buffer.size", "auto");
        set("lxc.console.size", "1MB");
    }

    /// Adds a sysctl unless this host's kernel lacks or rejects it, which would fail the start.
    private void sysctl(String key, String value) {
        if (LxcSyntax.kernelAccepts(key, value)) {
            set("lxc.sysctl." + key, value);
        } else {
            LOG.warn(
                    "A container starts without linux.sysctl.{}={}: this host cannot do that",
                    key,
                    value);
        }
    }

    private void nics(List<ContainerSpec.Nic> nics) {
        if (nics.isEmpty()) {
            set("lxc.net.0.type", "empty");
        }
        for (var i = 0; i < nics.size(); i++) {
            nic("lxc.net." + i + ".", nics.get(i));
        }
    }

    private void nic(String prefix, ContainerSpec.Nic nic) {
        set(
                prefix + "type",
                switch (nic.kind()) {
                    case BRIDGED, POINT_TO_POINT -> "veth";
                    case MACVLAN -> "macvlan";
                    case PHYSICAL -> "phys";
                });
        set(prefix + "flags", "up");
        set(prefix + "name", nic.name());
        if (nic.kind() == ContainerSpec.Nic.Kind.MACVLAN) {
            set(prefix + "macvlan.mode", "bridge");
        }
        unlessEmpty(prefix + "link", nic.parent());
        unlessEmpty(prefix + "hwaddr", nic.hardwareAddress());
        if (nic.kind() == ContainerSpec.Nic.Kind.BRIDGED
                || nic.kind() == ContainerSpec.Nic.Kind.POINT_TO_POINT) {
            unlessEmpty(prefix + "veth.pair", nic.hostName());
        }
        unlessEmpty(prefix + "mtu", nic.mtu() == 0 ? "" : Integer.toString(nic.mtu()));
    }

    private void unlessEmpty(String key, String value) {
        if (!value.isEmpty()) {
            set(key, value);
        }
    }

    /// Adds a line. Rejects control characters, since a line break could inject further keys.
    private void set(String key, String value) {
        var line = key + " = " + value;
        if (line.chars().anyMatch(character -> character < ' ' && character != '\t')) {
            throw new ApiException(400, "The value of %s has a control character".formatted(key));
        }
        lines.add(line);
    }
}
