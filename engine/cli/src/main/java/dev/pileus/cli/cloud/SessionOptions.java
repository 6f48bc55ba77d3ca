package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.cloud.session.JoinAgent;
import dev.pileus.cloud.session.LanLookup;
import dev.pileus.cloud.session.Passphrase;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The port, timeout and multicast options with which `cloud init` and `cloud join` find each
/// other. They take precedence over a preseed.
final class SessionOptions {
    /// The default time for which `cloud init` and `cloud join` wait for each other when run with a
    /// preseed.
    private static final Duration UNATTENDED = Duration.ofMinutes(10);

    private static final int HIGHEST_PORT = 65535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "the port on which cloud join waits (else: 9443)")
    private int port = Ports.JOIN;

    @Option(
            names = {"-t", "--timeout"},
            paramLabel = "SECONDS",
            description = "how long to wait for the other side (else: 3600; 600 with a preseed)")
    private @Nullable Integer timeout;

    @Option(names = "--no-multicast", description = "find servers by their addresses only")
    private boolean noMulticast;

    /// Throws [CommandException] if `--port` or `--timeout` is out of range.
    void check() {
        if (port < 1 || port > HIGHEST_PORT) {
            throw new CommandException("--port must be between 1 and " + HIGHEST_PORT);
        }
        if (timeout != null && timeout < 1) {
            throw new CommandException("--timeout must be at least 1");
        }
    }

    int port() {
        return port;
    }

    JoinAgent.Settings joining(Passphrase passphrase, String name) {
        return JoinAgent.Settings.of(passphrase, name)
                .listeningOn("", port)
                .withTimeout(given().orElse(LanLookup.DEFAULT_TIMEOUT))
                .withMulticast(!noMulticast);
    }

    JoinAgent.Settings joining(CloudPreseed.Session session, String name) {
        return joining(passphrase(session), name)
                .withTimeout(given().or(session::timeout).orElse(UNATTENDED))
                .withSubnet(session.lookupSubnet())
                .withInitiatorAddress(session.initiatorAddress());
    }

    LanLookup.Settings searching(Passphrase passphrase) {
        return LanLookup.Settings.of(passphrase)
                .withTimeout(given().orElse(LanLookup.DEFAULT_TIMEOUT))
                .withMulticast(!noMulticast);
    }

    LanLookup.Settings searching(CloudPreseed.Session session) {
        return searching(passphrase(session))
                .withTimeout(
                        given().or(session::lookupTimeout).or(session::timeout).orElse(UNATTENDED))
                .withSubnet(session.lookupSubnet());
    }

    private Optional<Duration> given() {
        return Optional.ofNullable(timeout).map(Duration::ofSeconds);
    }

    private static Passphrase passphrase(CloudPreseed.Session session) {
        if (session.passphrase().isEmpty()) {
            throw new CommandException(
                    "the preseed has no session_passphrase; \"cloud passphrase\" prints one");
        }
        return Passphrase.parse(session.passphrase());
    }
}
