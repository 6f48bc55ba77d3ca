package dev.pileus.runtime.lxc;

import dev.pileus.base.ThisSystem;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Checks that the host can run containers, and suggests a command for each missing prerequisite.
final class HostRequirements {
    private static final List<String> TOOLS =
            List.of("lxc-start", "lxc-stop", "lxc-info", "lxc-attach");

    /// Bit index of `CAP_SYS_ADMIN` in a capability set.
    private static final int MAY_MOUNT = 21;

    private final HostFiles host;

    HostRequirements(HostFiles host) {
        this.host = host;
    }

    /// Returns the reason why no container can start on this host; empty if there is none.
    Optional<String> missing() {
        if (!ThisSystem.isLinux()) {
            return Optional.of("the daemon does not run on Linux");
        }
        if (!host.ownStatus("Uid").startsWith("0")) {
            return Optional.of("the daemon does not run as root (start it with sudo)");
        }
        if (!host.hasCapability(MAY_MOUNT)) {
            return Optional.of(
                    "the daemon runs in a container that may not mount anything (docker run --privileged, or incus config set NAME security.nesting=true)");
        }
        if (!host.exists("sys/fs/cgroup")) {
            return Optional.of("/sys is not mounted (mount -t sysfs none /sys)");
        }
        var groups = List.of("cgroup.controllers", "unified/cgroup.controllers", "freezer/tasks");
        if (groups.stream().noneMatch(file -> host.exists("sys/fs/cgroup/" + file))) {
            return Optional.of(
                    "control groups are not mounted (mount -t cgroup2 none /sys/fs/cgroup)");
        }
        return TOOLS.stream()
                .filter(tool -> HostProgram.find(tool).isEmpty())
                .findFirst()
                .map(tool -> "the program %s is missing (apt-get install lxc)".formatted(tool));
    }

    /// Returns a hint to append to liblxc's error message, if its cause is known.
    ///
    /// @return text that begins with `; `, or an empty string
    String advice(ContainerSpec launch, String errors) {
        if (launch.privileged()) {
            return "";
        }
        if (errors.contains("grant it x access")) {
            return "; users of containers have to get to their files: chmod o+x "
                    + closed(launch.rootfs());
        }
        if (errors.contains("mount \"proc\"")) {
            return "; parts of the host's /proc are covered by other mounts, as in Docker without --privileged: only instances with security.privileged=true can be started";
        }
        if (host.text("proc/sys/user/max_user_namespaces").equals(Optional.of("0"))) {
            return "; this host allows no user namespaces: sysctl user.max_user_namespaces=15000";
        }
        return errors.contains("idmap")
                ? "; the file system of %s, or the kernel, has no idmapped mounts, without which only instances with security.privileged=true can be started"
                        .formatted(launch.rootfs())
                : "";
    }

    private static String closed(Path rootfs) {
        try {
            return closedAbove(rootfs.toRealPath()).stream()
                    .map(Path::toString)
                    .collect(Collectors.joining(" "));
        } catch (IOException e) {
            return rootfs.toString();
        }
    }

    /// Returns the ancestor directories that container users cannot traverse (no `o+x`).
    private static List<Path> closedAbove(Path path) throws IOException {
        var closed = new ArrayList<Path>();
        for (var folder = path.getParent(); folder != null; folder = folder.getParent()) {
            if (!Files.getPosixFilePermissions(folder)
                    .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                closed.add(folder);
            }
        }
        return closed;
    }
}
