package dev.pileus.command;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.UpdateCommands;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command-line options for how member hosts are reached (SSH, locally or by hand) and which
/// maintenance commands run on them, as a picocli mixin. Each option overrides one value of a
/// `HostAccess` or `HostCommands`.
final class HostOptions extends AccessOptions {

    @Option(
            names = "--backup-command",
            paramLabel = "COMMAND",
            order = 112,
            description = "prints an SQL dump of the database; empty for no backup")
    private @Nullable String backup;

    @Option(
            names = "--download-command",
            paramLabel = "COMMAND",
            order = 113,
            description = "fetches the packages; empty to leave that out")
    private @Nullable String download;

    @Option(
            names = "--update-command",
            paramLabel = "COMMAND",
            order = 114,
            description = "installs the packages and restarts the daemon")
    private @Nullable String update;

    @Option(
            names = "--upgrade-command",
            paramLabel = "COMMAND",
            order = 115,
            description =
                    "with update --reboot: upgrades the other packages of an evacuated host; empty to leave that out")
    private @Nullable String upgrade;

    @Option(
            names = "--reboot-command",
            paramLabel = "COMMAND",
            order = 116,
            description = "reboots the host")
    private @Nullable String reboot;

    @Option(
            names = "--boot-id-command",
            paramLabel = "COMMAND",
            order = 117,
            description = "prints a text that changes with each boot, and only then")
    private @Nullable String bootId;

    /// Returns the commands of a new run. `--update-command` also drops the preset's upgrade of the
    /// other packages, since the hosts may use another package manager.
    HostCommands fromPreset(HostCommands preset) {
        return commands(update == null ? preset : preset.withUpdate(update));
    }

    HostCommands commands(HostCommands otherwise) {
        var before = UpdateCommands.parse(otherwise.update());
        var updates =
                new UpdateCommands(
                        requireNonNullElse(update, before.daemon()),
                        requireNonNullElse(upgrade, before.otherPackages()));
        return new HostCommands(
                directory(otherwise.stateDirectory()),
                requireNonNullElse(backup, otherwise.backup()),
                requireNonNullElse(download, otherwise.download()),
                updates.text(),
                requireNonNullElse(reboot, otherwise.reboot()),
                requireNonNullElse(bootId, otherwise.bootId()),
                otherwise.command());
    }
}
