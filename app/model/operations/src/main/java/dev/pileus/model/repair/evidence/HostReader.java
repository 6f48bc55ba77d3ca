package dev.pileus.model.repair.evidence;

import dev.pileus.api.Product;
import dev.pileus.client.HostAddress;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.evidence.HostReading.Reach;
import dev.pileus.model.repair.evidence.HostReading.Unread;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the state of a member's host for a diagnosis. One login reads the state and the host's
/// identity. All methods block. Thread-safe.
record HostReader(Hosts hosts) {

    /// Limits the reading of one host, with its login.
    static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private static final List<String> USUAL_DIRECTORIES =
            Stream.of(Product.values())
                    .flatMap(product -> HostCommands.presets(product).stream())
                    .map(preset -> preset.commands().stateDirectory())
                    .distinct()
                    .toList();
    private static final Pattern SILENCE =
            Pattern.compile("(?i)timed out|No route to host|Host is (down|unreachable)");
    private static final Pattern RESPONSE =
            Pattern.compile(
                    "Permission denied|Host key verification|Connection refused|banner exchange");

    /// Reads a member's host. The reading of a host that is not known to be this member's is
    /// discarded.
    HostReading read(DatabaseMember member, List<HostAddress> peers) {
        var reading = readUnidentified(member, peers);
        return reading instanceof HostState state
                ? identified(state, HostAddress.parse(member.url()), hosts.stateDirectory())
                : reading;
    }

    /// Reads whichever host the access leads to.
    HostReading readUnidentified(DatabaseMember member, List<HostAddress> peers) {
        var address = HostAddress.tryParse(member.url()).orElse(null);
        if (address == null) {
            return HostReading.NO_ACCESS;
        }
        var directory = host(member).fill(hosts.stateDirectory());
        // A cluster that does not answer cannot tell its product.
        var directories =
                USUAL_DIRECTORIES.contains(directory) ? USUAL_DIRECTORIES : List.of(directory);
        return switch (run(member, "sh -s", HostState.script(address, peers, directories))) {
            case HostReply.Succeeded(var output) -> new HostState(output);
            case HostReply.NoAccess _ -> HostReading.NO_ACCESS;
            case HostReply.Failure failure -> new Unread(reach(failure), failure.summary());
        };
    }

    /// Runs a command that changes nothing.
    HostReply run(DatabaseMember member, String command, String input) {
        try {
            return hosts.run(host(member), command, input, READ_TIMEOUT);
        } catch (CancellationException cancelled) {
            return new HostReply.Unusable(Phrase.of("plan.result.interrupted"));
        }
    }

    private static HostTarget host(DatabaseMember member) {
        return new HostTarget(member.name(), member.url());
    }

    static HostReading identified(HostState state, HostAddress address, String directory) {
        boolean hasAddress =
                Stream.concat(address.ip().stream(), state.resolved().stream())
                        .anyMatch(ip -> !ip.isLoopbackAddress() && state.addresses().contains(ip));
        var own = state.ownAddresses();
        if (hasAddress && state.directory().isEmpty()) {
            return state.unmounted()
                    .map(path ->
                            new Unread(
                                    Reach.UNMOUNTED,
                                    Phrase.of("diagnosis.evidence.unmounted", path)))
                    .orElse(
                            new Unread(
                                    Reach.BLANK, Phrase.of("diagnosis.evidence.blank", directory)));
        }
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
    private Reach reach(HostReply.Failure failure) {
        if (failure instanceof HostReply.Exited || failure instanceof HostReply.Refused) {
            return Reach.RESPONDS;
        }
        if (hosts.isBehindBastion()
                || !(failure instanceof HostReply.NotConnected(_, var output))) {
            return Reach.UNKNOWN;
        }
        if (RESPONSE.matcher(output).find()) {
            return Reach.RESPONDS;
        }
        return SILENCE.matcher(output).find() ? Reach.SILENT : Reach.UNKNOWN;
    }
}
