package dev.pileus.model.repair;

import dev.pileus.api.Product;
import java.util.List;

/// The shell commands of a rolling maintenance, which run as root on the members' hosts. In each,
/// `{member}` stands for the member's name and `{address}` for its host, always as literal text.
///
/// @param stateDirectory holds the member's database; identifies the host, and keeps the backup and
///   the output of commands in its folder `pileus-rolling`
/// @param backup prints an SQL dump of the cluster's database; blank for no backup
/// @param download fetches packages without installing them; blank to leave that step out
/// @param update installs the packages and restarts the daemon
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
    private static final String APT =
            "DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold ";
    private static final String APT_DOWNLOAD =
            "apt-get update && apt-get -y --download-only --with-new-pkgs upgrade";
    private static final String APT_UPDATE = APT + "--with-new-pkgs upgrade";

    /// The default maintenance commands for one package format of a product.
    ///
    /// @param name of the package format, such as `apt`; the same in every language
    public record Preset(String name, HostCommands commands) {}

    /// Returns the commands for each package format of a product, the most common first.
    public static List<Preset> presets(Product product) {
        var directory = AdminCommands.usual(product).stateDirectory();
        return switch (product) {
            case INCUS, UNKNOWN -> List.of(apt(directory, "incus admin sql global .dump"));
            case LXD ->
                    List.of(
                            preset(
                                    "snap",
                                    directory,
                                    "/snap/bin/lxd sql global .dump",
                                    "",
                                    "snap refresh lxd --cohort=+"),
                            apt("/var/lib/lxd", "lxd sql global .dump"));
            case PILEUS ->
                    List.of(
                            preset(
                                    "deb",
                                    directory,
                                    "pileus-engine sql global .dump",
                                    "ls /root/pileus-engine.deb",
                                    APT + "install /root/pileus-engine.deb"));
        };
    }

    /// Returns the commands for the most common package format of a product.
    public static HostCommands usual(Product product) {
        return presets(product).getFirst().commands();
    }

    private static Preset apt(String directory, String backup) {
        return preset("apt", directory, backup, APT_DOWNLOAD, APT_UPDATE);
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
