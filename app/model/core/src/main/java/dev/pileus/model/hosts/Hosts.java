package dev.pileus.model.hosts;

import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.TimeLimit;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// Runs commands as root on the hosts of a cluster's members: by the host access, along the
/// connection's route, and for a limited time. Call [#identify] before trusting a host or changing
/// it, since a destination may lead to another one.
///
/// All methods that reach a host block. After an interrupt they throw `CancellationException`, with
/// the interrupt flag set. Thread-safe.
public final class Hosts {

    /// Limits a command with its login, unless the caller names a limit.
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

    /// The logins that may wait at a bastion; sshd drops connections from the tenth on.
    static final int MAX_LOGINS_AT_BASTION = 8;

    private static final int MAX_NAMED_ADDRESSES = 6;

    private final HostAccess access;
    private final String stateDirectory;
    private final Function<String, CommandShell> shells;
    private final boolean behindBastion;
    private final Semaphore logins;

    /// Creates the service with a shell for each destination; the empty one is this computer.
    public Hosts(
            HostAccess access,
            String stateDirectory,
            Function<String, CommandShell> shells,
            boolean behindBastion) {
        this.access = access;
        this.stateDirectory = stateDirectory.strip();
        this.shells = shells;
        this.behindBastion = behindBastion;
        logins = new Semaphore(behindBastion ? MAX_LOGINS_AT_BASTION : Integer.MAX_VALUE, true);
    }

    /// Returns the service for the route of a cluster's connection.
    ///
    /// @param stateDirectory the daemon's, by which a host is identified; may hold placeholders
    public static Hosts of(Route route, HostAccess access, String stateDirectory) {
        var hostRoute = new HostRoute(route);
        return new Hosts(access, stateDirectory, hostRoute::shell, hostRoute.jump().isPresent());
    }

    public static Hosts of(Route route, HostSettings settings) {
        return of(route, settings.access(), settings.stateDirectory());
    }

    public HostAccess access() {
        return access;
    }

    /// Returns the daemon's state directory, with its placeholders.
    public String stateDirectory() {
        return stateDirectory;
    }

    /// Returns whether logins pass another host, which may be the one that an error is about.
    public boolean isBehindBastion() {
        return behindBastion;
    }

    /// Checks that commands reach the host of this member and no other, by the cluster address in
    /// the daemon's local database.
    public HostReply identify(HostTarget member) {
        return identify(member, run(member, OwnAddress.command(member.fill(stateDirectory))));
    }

    /// Judges the reply to a command that includes that of [OwnAddress].
    HostReply identify(HostTarget member, HostReply reply) {
        if (!(reply instanceof HostReply.Succeeded(var output))) {
            return reply;
        }
        var found = OwnAddress.parse(output);
        if (found.isEmpty()) {
            return new HostReply.Unidentified(member.fill(stateDirectory));
        }
        if (HostAddress.tryParse(member.url()).filter(found::contains).isPresent()) {
            return new HostReply.Succeeded("");
        }
        var addresses = found.stream().map(HostAddress::toString).sorted().toList();
        return new HostReply.Unusable(
                Phrase.of(
                        "rollingrun.host.other",
                        Phrase.firstOf(addresses, MAX_NAMED_ADDRESSES, ", "),
                        member.url()));
    }

    /// Runs a command without input, for at most a minute.
    public HostReply run(HostTarget member, String command) {
        return run(member, command, "", COMMAND_TIMEOUT);
    }

    /// Runs a command of a POSIX shell.
    ///
    /// @param input the standard input, which is closed afterwards
    /// @param limit includes the login, but not the wait for a free one at a bastion
    public HostReply run(HostTarget member, String command, String input, Duration limit) {
        return access.shellDestination(member)
                .map(destination -> run(shells.apply(destination), command, input, limit))
                .orElseGet(() -> new HostReply.NoAccess(member.name()));
    }

    private HostReply run(CommandShell shell, String command, String input, Duration limit) {
        try {
            logins.acquire();
            try {
                return TimeLimit.call(limit, () -> shell.run(command, input));
            } finally {
                logins.release();
            }
        } catch (TimeoutException hung) {
            return new HostReply.Unusable(Phrase.of("rollingrun.host.hangs", limit));
        } catch (IllegalStateException noShell) {
            return new HostReply.Unusable(
                    Phrase.of("rollingrun.host.noShell", String.valueOf(noShell.getCause())));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }
}
