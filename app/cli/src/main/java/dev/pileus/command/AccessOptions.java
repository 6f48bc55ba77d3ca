package dev.pileus.command;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostAccess.Host;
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

/// The options for how the members' hosts are reached and identified, as a picocli mixin.
class AccessOptions {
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

    /// Returns whether an option says how all hosts are reached.
    boolean namesWay() {
        return ssh != null || local || byHand;
    }

    String directory(String otherwise) {
        return requireNonNullElse(directory, otherwise);
    }
}
