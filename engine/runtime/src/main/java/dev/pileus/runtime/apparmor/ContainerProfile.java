package dev.pileus.runtime.apparmor;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The AppArmor profile of a container.
///
/// @param name the name of both the profile and its policy namespace
/// @param rules further rules, as the administrator wrote them
public record ContainerProfile(
        String name, boolean privileged, boolean nesting, List<String> rules) {
    /// A read-only remount of `/`, as at a shutdown, would reach the whole pool's file system.
    private static final String COMMON =
            """
            capability,
            dbus,
            file,
            network,
            unix,
            umount,
            deny mount options=(ro,remount) -> /,
            deny mount options=(ro,remount,silent) -> /,
            signal (receive),
            signal peer=@{profile_name},
            ptrace (readby, tracedby),
            ptrace peer=@{profile_name},
            deny /proc/{kcore,sysrq-trigger,acpi/**} rwklx,
            deny /proc/bus/** wklx,
            deny /sys/kernel/{config,debug,tracing}/** rwklx,
            deny /sys/firmware/efi/efivars/** rwklx,
            """;

    private static final String NESTING =
            """
            signal,
            ptrace,
            deny /dev/.lxc/{proc,sys}/** rwklx,
            """;

    /// Denies writing the kernel settings that belong to no namespace. Not used with nesting: runc
    /// sets sysctls through a detached `/proc`, whose files AppArmor takes for those of `/sys`.
    private static final String HOST_SETTINGS =
            "deny %s wklx,\ndeny %s wklx,\n"
                    .formatted(
                            PathGlobs.except(
                                    "/proc/sys/",
                                    "fs/binfmt_misc/",
                                    "fs/mqueue/",
                                    "kernel/domainname",
                                    "kernel/hostname",
                                    "kernel/msg",
                                    "kernel/sem",
                                    "kernel/shm",
                                    "net/",
                                    "user/"),
                            PathGlobs.except(
                                    "/sys/",
                                    "devices/virtual/net/",
                                    "fs/bpf/",
                                    "fs/cgroup/",
                                    "kernel/security/apparmor/"));

    /// In a user namespace, the kernel itself limits what can be mounted.
    private static final String ALL_MOUNTS = "mount,\npivot_root,\n";

    /// The mounts of an ordinary boot, which leave `/proc` and `/sys` in their places. systemd
    /// assembles the sandboxes of services in `/run/systemd`, and current versions of `mount`
    /// attach each new file system by a move. AppArmor 3.0 lets a bare `remount` match no flags.
    private static final String BOOT_MOUNTS =
            """
            mount fstype={tmpfs,ramfs,devpts,mqueue,hugetlbfs,overlay,fuse,fuse.*},
            mount fstype=proc -> /proc/,
            mount fstype=sysfs -> /sys/,
            mount fstype={cgroup,cgroup2} -> /sys/fs/cgroup/{,**},
            mount options=(rw,bind) /,
            mount options=(rw,bind) %1$s,
            mount options=(rw,rbind) %1$s,
            mount options=(rw,move),
            deny mount options=(rw,move) /{proc,sys}/{,**},
            remount %1$s,
            mount options=(remount) options in (%2$s) -> %1$s,
            mount options=(remount) options in (%2$s) -> /{,sys/fs/cgroup/},
            mount -> /run/systemd/**,
            pivot_root /run/systemd/**,
            """
                            .formatted(
                                    PathGlobs.except("/", "proc/", "sys/"),
                                    "ro,bind,nosuid,nodev,noexec,noatime,relatime,strictatime,silent")
                    + Stream.of("private", "shared", "slave", "unbindable")
                            .flatMap(kind -> Stream.of(kind, "r" + kind))
                            .map("mount options=(rw,make-%s) -> /{,**},\n"::formatted)
                            .collect(Collectors.joining());

    public ContainerProfile {
        rules = List.copyOf(rules);
    }

    /// Loads the profile, and creates its namespace where the host has namespaces.
    ///
    /// @return the label for the container's processes
    /// @throws ApiException 500 if the parser or the kernel refuses
    public String load(AppArmor appArmor) {
        appArmor.load(text(appArmor));
        if (!appArmor.hasNamespaces()) {
            return name;
        }
        appArmor.createNamespace(name);
        return "%1$s//&:%1$s:".formatted(name);
    }

    private String text(AppArmor appArmor) {
        var body =
                new StringBuilder(COMMON)
                        .append(nesting ? NESTING : HOST_SETTINGS)
                        .append(privileged && !nesting ? BOOT_MOUNTS : ALL_MOUNTS);
        if (privileged) {
            body.append("deny /proc/sys/fs/binfmt_misc/** wklx,\n");
        }
        if (appArmor.hasUserNamespaceRule()) {
            body.append("userns,\n");
        }
        body.append(
                appArmor.hasNamespaces()
                        ? "change_profile -> \":%s:**\",\n".formatted(name)
                        : "deny /sys/kernel/security/** wklx,\n");
        rules.forEach(rule -> body.append(rule).append('\n'));
        return "profile %s flags=(attach_disconnected,mediate_deleted) {\n%s}\n"
                .formatted(name, body);
    }
}
