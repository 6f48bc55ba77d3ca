package dev.pileus.cli.cloud;

import dev.pileus.base.Retry;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Dialogue;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ThisProgram;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Lookup.Candidate;
import dev.pileus.cloud.Notice;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Prints the servers that run `cloud join` as they are found on the network, and waits until the
/// wanted ones are connected.
final class LookupDialogue {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// How long to wait for unfinished passphrase handshakes with found servers after the user has
    /// pressed Enter.
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final Lookup lookup;
    private final Report report;
    private final InstantSource clock;

    /// The status line last printed for each found server, by its name and address.
    private final Map<String, String> shown = new HashMap<>();

    LookupDialogue(Lookup lookup, Report report, InstantSource clock) {
        this.lookup = lookup;
        this.report = report;
        this.clock = clock;
    }

    /// Shows the passphrase and the servers as they are found, and accepts server addresses until
    /// the user enters an empty line.
    ///
    /// @param port the default port for typed addresses
    /// @param noneNeeded whether an empty result is acceptable, because this computer itself
    ///   becomes a member
    /// @return the servers that know the passphrase
    List<Candidate> ask(Dialogue dialogue, int port, boolean noneNeeded) {
        report.heading(
                """
                On each new server, run "%s cloud join" and type this passphrase:

                    %s
                """
                        .formatted(ThisProgram.ENGINE_COMMAND, lookup.passphrase()));
        showInterfaces();
        var watcher =
                Thread.startVirtualThread(() -> {
                    while (Retry.pause(POLL_INTERVAL)) {
                        showChanges("\n");
                    }
                });
        try {
            while (true) {
                var address =
                        dialogue.ask("Press Enter when all are found, or type the address of one");
                if (!address.isEmpty()) {
                    add(address, port);
                }
                await(() -> lookup.candidates().stream().noneMatch(LookupDialogue::isOpen), GRACE);
                if (address.isEmpty() && (noneNeeded || !trusted().isEmpty())) {
                    return trusted();
                }
                if (trusted().isEmpty() && !noneNeeded && lookup.ended().isPresent()) {
                    throw new CommandException("no server was found");
                }
                if (address.isEmpty()) {
                    report.line("No server has been found yet.");
                }
            }
        } finally {
            watcher.interrupt();
        }
    }

    private void add(String address, int port) {
        try {
            lookup.add(HostAddress.parse(address, port).toString());
        } catch (IllegalArgumentException | CloudException e) {
            report.line("  " + e.getMessage());
        }
    }

    /// Waits until the servers with the given host names are connected. Ignores other servers that
    /// know the passphrase.
    ///
    /// @throws CommandException if one is not found in time, or two have the same name
    List<Candidate> awaitAll(List<String> names, Duration limit) {
        report.line("Waiting for " + String.join(", ", names) + " to run cloud join.");
        showInterfaces();
        await(() -> missing(names).isEmpty() || lookup.ended().isPresent(), limit);
        var missing = missing(names);
        if (!missing.isEmpty()) {
            throw new CommandException(
                    "not found: %s. Each must run cloud join with the same passphrase; give its address in the preseed if multicast does not reach it. Nothing was changed"
                            .formatted(String.join(", ", missing)));
        }
        var found = names.stream().flatMap(name -> named(name).stream()).toList();
        if (found.size() > names.size()) {
            throw new CommandException("two servers have the same host name. Nothing was changed");
        }
        return found;
    }

    private List<String> missing(List<String> names) {
        return names.stream().filter(name -> named(name).isEmpty()).toList();
    }

    private List<Candidate> named(String name) {
        return trusted().stream().filter(one -> one.name().equalsIgnoreCase(name)).toList();
    }

    /// Returns the servers that know the passphrase and are connected now.
    List<Candidate> trusted() {
        return lookup.candidates().stream().filter(one -> one.host().isPresent()).toList();
    }

    private static boolean isOpen(Candidate candidate) {
        return candidate.host().isEmpty() && candidate.problem().isEmpty();
    }

    private void await(BooleanSupplier done, Duration limit) {
        var end = clock.instant().plus(limit);
        while (!done.getAsBoolean() && clock.instant().isBefore(end)) {
            showChanges("");
            if (!Retry.pause(POLL_INTERVAL)) {
                throw new CommandException("interrupted");
            }
        }
        showChanges("");
    }

    private void showInterfaces() {
        var interfaces = lookup.interfaces();
        report.line(
                interfaces.isEmpty()
                        ? "Multicast is not used: servers are found by their addresses only."
                        : "Looking on " + String.join(", ", interfaces) + ".");
    }

    /// Prints the status of each found server that is new or has changed since the last call.
    ///
    /// @param lead printed before the first change, to leave the line of a prompt
    private synchronized void showChanges(String lead) {
        var lines = new LinkedHashMap<String, String>();
        for (var one : lookup.candidates()) {
            var server = "%s (%s)".formatted(one.name(), one.address());
            if (one.host().isPresent()) {
                lines.put(server, "  Found " + server + ", Pileus " + one.version());
            } else {
                one.problem()
                        .ifPresent(why -> lines.put(server, "  " + server + ": " + why.text()));
            }
        }
        lookup.ended().map(Notice::text).ifPresent(why -> lines.put("", "  " + why));
        var changed =
                lines.entrySet().stream()
                        .filter(line -> !line.getValue().equals(shown.get(line.getKey())))
                        .map(Map.Entry::getValue)
                        .toList();
        shown.putAll(lines);
        if (!changed.isEmpty()) {
            report.line(lead + String.join("\n", changed));
        }
    }
}
