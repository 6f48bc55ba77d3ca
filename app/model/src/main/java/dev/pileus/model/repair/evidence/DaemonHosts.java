package dev.pileus.model.repair.evidence;

import dev.pileus.api.Product;
import dev.pileus.client.HostAddress;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.TimeLimit;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.MemberPlaceholders;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.evidence.HostReading.Reach;
import dev.pileus.model.repair.evidence.HostReading.Unread;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs commands on the members' hosts with the cluster's host access. All methods block.
/// Thread-safe.
public final class DaemonHosts {
    /// Limits the reading of one host, with its login.
    static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    /// The logins that may wait at a bastion; sshd drops connections from the tenth on.
    private static final int LOGINS_AT_BASTION = 8;

    private static final List<String> USUAL_DIRECTORIES =
            Stream.of(Product.values())
                    .flatMap(product -> HostCommands.presets(product).stream())
                    .map(preset -> preset.commands().stateDirectory())
                    .distinct()
                    .toList();
    private static final Pattern SILENCE =
            Pattern.compile(
                    "(?i)timed out|No route to host|Host is (down|unreachable)|socket is not established");
    private static final Pattern RESPONSE =
            Pattern.compile(
                    "Permission denied|Host key verification|Connection refused|banner exchange|Auth fail");

    private final HostSettings settings;
    private final HostRoute route;
    private final Semaphore logins;

    public DaemonHosts(HostSettings settings, HostRoute route) {
        this.settings = settings;
        this.route = route;
        logins =
                new Semaphore(
                        route.jump().isPresent() ? LOGINS_AT_BASTION : Integer.MAX_VALUE, true);
    }

    public HostSettings settings() {
        return settings;
    }

    /// Reads a member's host. The reading of a host that is not known to be this member's is
    /// discarded.
    HostReading read(DatabaseMember member, List<HostAddress> peers) {
        var reading = readUnidentified(member, peers);
        return reading instanceof HostState state
                ? identified(state, HostAddress.parse(member.url()), settings.stateDirectory())
                : reading;
    }

    /// Reads whichever host the access leads to.
    HostReading readUnidentified(DatabaseMember member, List<HostAddress> peers) {
        var shell = shell(member).orElse(null);
        var address = HostAddress.tryParse(member.url()).orElse(null);
        if (shell == null || address == null) {
            return HostReading.NO_ACCESS;
        }
        var directory =
                new MemberPlaceholders(member.name(), member.url()).fill(settings.stateDirectory());
        // A cluster that does not answer cannot tell its product.
        var directories =
                USUAL_DIRECTORIES.contains(directory) ? USUAL_DIRECTORIES : List.of(directory);
        try {
            var result =
                    call(
                            shell,
                            "sh -s",
                            HostState.script(address, peers, directories),
                            READ_TIMEOUT);
            return result.isDone()
                    ? new HostState(result.output())
                    : new Unread(reach(shell, result), failure(shell, result));
        } catch (FailedException failed) {
            return new Unread(Reach.UNKNOWN, failed.words());
        }
    }

    static HostReading identified(HostState state, HostAddress address, String directory) {
        boolean hasAddress =
                address.ip()
                        .filter(ip -> !ip.isLoopbackAddress())
                        .filter(state.addresses()::contains)
                        .isPresent();
        var own = state.ownAddresses();
        // A damaged database may no longer hold the address.
        if (own.contains(address) || (own.isEmpty() && hasAddress)) {
            return state;
        }
        return new Unread(
                Reach.RESPONDS,
                own.isEmpty()
                        ? Phrase.of("rollingrun.host.unidentified", directory)
                        : Phrase.of(
                                "rollingrun.host.other",
                                own.iterator().next().toString(),
                                address.toString()));
    }

    /// Behind a bastion, an error may be about the bastion, and then tells nothing about the host.
    private Reach reach(CommandShell shell, MemberShell.Result result) {
        if (!shell.hasNoConnection(result)) {
            return Reach.RESPONDS;
        }
        if (route.jump().isPresent()) {
            return Reach.UNKNOWN;
        }
        if (RESPONSE.matcher(result.output()).find()) {
            return Reach.RESPONDS;
        }
        return SILENCE.matcher(result.output()).find() ? Reach.SILENT : Reach.UNKNOWN;
    }

    /// Runs a command as root, and returns its output.
    ///
    /// @throws FailedException if the command cannot be run, fails, or outlasts `limit`
    public String run(DatabaseMember member, String command, String input, Duration limit) {
        var shell =
                shell(member)
                        .orElseThrow(
                                () -> new FailedException(Phrase.of("diagnosis.host.noAccess")));
        var result = call(shell, command, input, limit);
        if (!result.isDone()) {
            throw new FailedException(failure(shell, result));
        }
        return result.output();
    }

    private static Phrase failure(CommandShell shell, MemberShell.Result result) {
        var words = result.output().lines().reduce((_, later) -> later).orElse("");
        return shell.hasNoConnection(result)
                ? shell.refusal().orElse(Phrase.of("diagnosis.host.ssh", words))
                : Phrase.of("rollingrun.host.exit", result.exitCode(), words);
    }

    private MemberShell.Result call(
            CommandShell shell, String command, String input, Duration limit) {
        try {
            logins.acquire();
            try {
                return TimeLimit.call(limit, () -> shell.run(command, input));
            } finally {
                logins.release();
            }
        } catch (TimeoutException hung) {
            throw new FailedException(Phrase.of("rollingrun.host.hangs", limit));
        } catch (IllegalStateException noShell) {
            throw new FailedException(
                    Phrase.of("rollingrun.host.noShell", String.valueOf(noShell.getCause())));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.result.interrupted"));
        }
    }

    private Optional<CommandShell> shell(DatabaseMember member) {
        var host = settings.access().of(member.name());
        var values = new MemberPlaceholders(member.name(), member.url());
        return switch (host.way()) {
            case BY_HAND -> Optional.empty();
            case THIS_COMPUTER -> Optional.of(route.shell(""));
            case SSH ->
                    Optional.of(host.destination())
                            .filter(destination ->
                                    !destination.isBlank() && values.arePlainIn(destination))
                            .map(values::fill)
                            .map(route::shell);
        };
    }
}
