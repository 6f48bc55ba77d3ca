package dev.pileus.runtime.lxc;

import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Chooses what a container gets in `/proc`, `/sys` and `/dev`.
final class KernelMounts {
    private static final List<String> OFFERED_DEVICES = List.of("dev/fuse", "dev/net/tun");

    /// The mount points that are covered with an empty tmpfs, so that systemd leaves them alone.
    /// Otherwise it reports a degraded system, or in a privileged container mounts the host's
    /// kernel interfaces.
    private static final List<String> COVERED =
            List.of(
                    "sys/fs/fuse/connections",
                    "sys/kernel/config",
                    "sys/kernel/debug",
                    "sys/kernel/tracing");

    private static final String LXCFS = "var/lib/lxcfs/";

    private final HostFiles host;

    KernelMounts(HostFiles host) {
        this.host = host;
    }

    /// Returns the value of `lxc.mount.auto`. A container whose root is the host's root gets
    /// `/proc/sys` and `/sys` read-only, or an ordinary boot would apply the guest's sysctls and
    /// udev rules to the host.
    String automatic(ContainerSpec launch) {

        var hasHostRoot =
                launch.privileged()
                        || launch.grants().ids().stream()
                                .anyMatch(
                                        ids -> ids.kind() == IdMapping.Kind.UID && ids.host() == 0);
        return hasHostRoot && !host.isInUserNamespace()
                ? "proc:mixed sys:mixed cgroup:rw:force"
                : "proc:rw sys:rw cgroup:rw:force";
    }

    /// Returns the values of `lxc.mount.entry`.
    ///
    /// @param guestApi the host directory with the container's guest socket
    List<String> entries(ContainerSpec launch, Path guestApi) {
        var entries = new ArrayList<String>();
        OFFERED_DEVICES.forEach(device ->
                entries.add("/%s %s none bind,create=file,optional 0 0".formatted(device, device)));
        COVERED.stream()
                .filter(host::exists)
                .forEach(path ->
                        entries.add("none %s tmpfs ro,mode=755,optional 0 0".formatted(path)));
        if (launch.nesting()) {
            // Adds uncovered mounts of proc and sysfs, without which a nested user namespace may
            // not mount them.
            entries.add("proc dev/.lxc/proc proc create=dir,optional 0 0");
            entries.add("sys dev/.lxc/sys sysfs create=dir,optional 0 0");
        }
        lxcfsFiles()
                .forEach(file ->
                        entries.add(
                                "/%s%s %s none bind,optional 0 0".formatted(LXCFS, file, file)));
        if (launch.guestApi()) {
            // Mounts the guest socket's directory rather than the socket, which a restarted daemon
            // replaces.
            var source =
                    guestApi.toString()
                            .replace("\\", "\\134")
                            .replace(" ", "\\040")
                            .replace("\t", "\\011");
            entries.add(source + " dev/lxd none bind,ro,create=dir 0 0");
            entries.add(source + " dev/incus none bind,ro,create=dir 0 0");
        }
        return entries;
    }

    /// Returns the files in which a running LXCFS shows a container its limits. They are mounted
    /// directly, since the hooks of its package delay every stop by half a second.
    private Stream<String> lxcfsFiles() {
        return Stream.concat(
                host.names(LXCFS + "proc").stream()
                        .map(name -> "proc/" + name)
                        .filter(host::exists),
                Stream.of("sys/devices/system/cpu/online")
                        .filter(file -> host.exists(LXCFS + file)));
    }
}
