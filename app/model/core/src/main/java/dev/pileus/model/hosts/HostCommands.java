package dev.pileus.model.hosts;

import dev.pileus.api.Product;
import java.util.List;

/// The shell commands of a rolling maintenance, which run as root on the members' hosts. In each,
/// `{member}` stands for the member's name and `{address}` for its host, always as literal text.
///
/// @param stateDirectory holds the member's database; identifies the host, and keeps the backup and
///   the output of commands in its folder `pileus-rolling`
/// @param backup prints an SQL dump of the cluster's database; blank for no backup
/// @param download fetches packages without installing them, or checks that they can be installed;
///   blank to leave that step out
/// @param update installs the packages and restarts the daemon. Final lines that begin with
///   `#pileus-before-reboot: ` hold a command that upgrades each evacuated host before its reboot
/// @param bootId prints a text that changes with each boot, and only then
/// @param command the administrator's own, for a run that executes one
public record HostCommands(
        String stateDirectory,
        String backup,
        String download,
        String update,
        String reboot,
        String bootId,
        String command) {
    private static final String REBOOT = "systemctl reboot";
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    /// Fails if snapd would refuse a refresh: during another change, or while `lxc` runs.
    private static final String SNAP_CHECK =
            "changes=$(LC_ALL=C snap changes lxd) || exit;"
                    + " if echo \"$changes\" | grep -E '^[0-9]+ +(Do|Doing|Undo|Undoing|Wait|Abort) ';"
                    + " then exit 1; fi;"
                    + " if cat /proc/[0-9]*/cgroup 2> /dev/null | grep 'snap[.]lxd[.]lxc[.-]';"
                    + " then echo 'An lxc command is running'; exit 1; fi";

    /// The default maintenance commands for one package format of a product.
    ///
    /// @param name of the package format, such as `apt`; the same in every language
    public record Preset(String name, HostCommands commands) {}

    /// Returns the commands for each package format of a product, the most common first.
    public static List<Preset> presets(Product product) {
        var directory = AdminCommands.usual(product).stateDirectory();
        return switch (product) {
            case INCUS, UNKNOWN ->
                    List.of(
                            apt(
                                    "incus",
                                    directory,
                                    "INCUS_REMOTE=local incus admin sql global .dump"));
            case LXD ->
                    List.of(
                            preset(
                                    "snap",
                                    directory,
                                    "/snap/bin/lxd sql global .dump",
                                    SNAP_CHECK,
                                    "snap refresh lxd --cohort=+"),
                            apt("lxd", "/var/lib/lxd", "lxd sql global .dump"));
            case PILEUS ->
                    List.of(
                            preset(
                                    "deb",
                                    directory,
                                    "pileus-engine sql global .dump",
                                    "ls /root/pileus-engine.deb",
                                    AptCommands.install("/root/pileus-engine.deb")));
        };
    }

    /// Returns the commands for the most common package format of a product.
    public static HostCommands usual(Product product) {
        return presets(product).getFirst().commands();
    }

    private static Preset apt(String daemon, String directory, String backup) {
        var apt = new AptCommands(daemon);
        var update = new UpdateCommands(apt.update(), apt.upgrade());
        return preset("apt", directory, backup, apt.download(), update.text());
    }

    private static Preset preset(
            String name, String directory, String backup, String download, String update) {
        return new Preset(
                name, new HostCommands(directory, backup, download, update, REBOOT, BOOT_ID, ""));
    }

    public HostCommands withStateDirectory(String other) {
        return new HostCommands(other, backup, download, update, reboot, bootId, command);
    }

    public HostCommands withBackup(String other) {
        return new HostCommands(stateDirectory, other, download, update, reboot, bootId, command);
    }

    public HostCommands withDownload(String other) {
        return new HostCommands(stateDirectory, backup, other, update, reboot, bootId, command);
    }

    public HostCommands withUpdate(String other) {
        return new HostCommands(stateDirectory, backup, download, other, reboot, bootId, command);
    }

    public HostCommands withReboot(String other) {
        return new HostCommands(stateDirectory, backup, download, update, other, bootId, command);
    }

    public HostCommands withBootId(String other) {
        return new HostCommands(stateDirectory, backup, download, update, reboot, other, command);
    }

    public HostCommands withCommand(String other) {
        return new HostCommands(stateDirectory, backup, download, update, reboot, bootId, other);
    }
}
