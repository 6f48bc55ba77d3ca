package dev.pileus.command;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.model.repair.HostCommands;
import dev.pileus.model.repair.internal.UpdateCommands;
import dev.pileus.model.rolling.HostAccess;
import dev.pileus.model.rolling.HostAccess.Host;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command-line options for how member hosts are reached (SSH, locally or by hand) and which
/// maintenance commands run on them, as a picocli mixin. Each option overrides one value of a
/// `HostAccess` or `HostCommands`.
final class HostOptions {
    @Option(
            names = "--ssh",
            paramLabel = "DESTINATION",
            order = 100,
            description = "what ssh is called with, options included (root@{address})")
    private @Nullable String ssh;

    @Option(names = "--local", order = 101, description = "the members run on this computer")
    boolean local;

    @Option(
            names = "--by-hand",
            order = 102,
            description = "print each command, and wait until you have run it")
    boolean byHand;

    @Option(
            names = "--ssh-for",
            paramLabel = "MEMBER=DESTINATION",
            order = 103,
            description = "another destination for one member; may be repeated")
    Map<String, String> sshFor = new LinkedHashMap<>();

    @Option(
            names = "--local-for",
            paramLabel = "MEMBER",
            order = 104,
            description = "--local for one member")
    List<String> localFor = new ArrayList<>();

    @Option(
            names = "--by-hand-for",
            paramLabel = "MEMBER",
            order = 105,
            description = "--by-hand for one member; may be repeated")
    List<String> byHandFor = new ArrayList<>();

    @Option(
            names = "--state-dir",
            paramLabel = "DIRECTORY",
            order = 111,
            description = "the daemon's state directory on the hosts")
    private @Nullable String directory;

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

    /// Returns the members named by `--ssh-for`, `--local-for` and `--by-hand-for`.
    List<String> members() {
        return Stream.of(sshFor.keySet(), localFor, byHandFor)
                .flatMap(names -> names.stream())
                .toList();
    }

    /// Returns the given host access settings, overridden by the command-line options.
    ///
    /// @throws CommandFailure if the options contradict each other
    HostAccess access(HostAccess otherwise) {
        var ways =
                Stream.of(
                                Optional.ofNullable(ssh).map(Host::ssh),
                                Optional.of(Host.THIS_COMPUTER).filter(_ -> local),
                                Optional.of(Host.BY_HAND).filter(_ -> byHand))
                        .flatMap(Optional::stream)
                        .toList();
        if (ways.size() > 1 || members().stream().distinct().count() < members().size()) {
            throw new CommandFailure(Phrase.of("rolling.cli.oneWay"), CommandFailure.USAGE);
        }
        var exceptions = new HashMap<>(otherwise.exceptions());
        sshFor.forEach((member, destination) -> exceptions.put(member, Host.ssh(destination)));
        localFor.forEach(member -> exceptions.put(member, Host.THIS_COMPUTER));
        byHandFor.forEach(member -> exceptions.put(member, Host.BY_HAND));
        return new HostAccess(ways.isEmpty() ? otherwise.usual() : ways.getFirst(), exceptions);
    }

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
                requireNonNullElse(directory, otherwise.stateDirectory()),
                requireNonNullElse(backup, otherwise.backup()),
                requireNonNullElse(download, otherwise.download()),
                updates.text(),
                requireNonNullElse(reboot, otherwise.reboot()),
                requireNonNullElse(bootId, otherwise.bootId()),
                otherwise.command());
    }
}
