package dev.pileus.client.route;

import dev.pileus.base.ProgramResult;
import dev.pileus.base.Subprocess;
import dev.pileus.client.route.SshProblem.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/// Builds the command lines of the system's `ssh` for one host. The user's configuration applies,
/// except where it would prompt, accept a changed host key or disturb the byte stream.
public final class SshCommand {
    static final Duration LOGIN_TIME = Duration.ofSeconds(30);

    /// Disables password prompts, which cannot be answered, and aborts after 15 s without a
    /// response from the host. Overrides the options that are meant for a person's login.
    private static final List<String> UNATTENDED =
            List.of(
                    "BatchMode=yes",
                    "ConnectTimeout=10",
                    "ServerAliveInterval=5",
                    "ServerAliveCountMax=3",
                    "ClearAllForwardings=yes",
                    "ForwardX11=no",
                    "PermitLocalCommand=no",
                    "RemoteCommand=none",
                    "RequestTTY=no");

    private static final List<String> TUNNEL_OPTIONS =
            List.of("ControlPersist=no", "ForwardAgent=no");

    /// The options that replace a line of `ssh -G`. Older versions reject some of them, so they are
    /// given only where needed.
    private static final Map<String, String> CORRECTIONS =
            Map.of(
                    "stricthostkeychecking false",
                    "StrictHostKeyChecking=accept-new",
                    "forkafterauthentication yes",
                    "ForkAfterAuthentication=no",
                    "sessiontype none",
                    "SessionType=default",
                    "sessiontype subsystem",
                    "SessionType=default",
                    "stdinnull yes",
                    "StdinNull=no");

    private final SshHost host;
    private final List<String> program;
    private final List<String> configuration;

    /// Evaluates the user's configuration for the host, without connecting.
    SshCommand(List<String> program, SshHost host) throws IOException, InterruptedException {
        this.host = host;
        this.program = program;
        var result = query("-G");
        if (result.code() != 0) {
            throw new SshException(SshLog.ofLogin(host, result.errors().lines().toList()));
        }
        configuration = result.output().lines().toList();
    }

    SshHost host() {
        return host;
    }

    /// Returns whether a master connection of the user's is open at the configured `ControlPath`.
    boolean hasUsersMaster() throws IOException, InterruptedException {
        return configuration.stream().anyMatch(line -> line.startsWith("controlpath "))
                && query("-Ocheck").code() == 0;
    }

    /// Returns a modifiable command line for one unattended login, which ends with `destination`.
    /// It uses the user's master connection, but becomes one only if that persists: otherwise its
    /// end would wait for the other logins, or cut them off.
    ///
    /// @param options take precedence, since `ssh` uses the first value of each
    /// @param destination may begin with options
    /// @throws IOException if `ssh` cannot be started
    public static List<String> forLogin(
            List<String> program, List<String> options, List<String> destination)
            throws IOException, InterruptedException {
        List<String> configuration;
        try {
            // The login itself reports a configuration that cannot be evaluated.
            configuration = query(program, "-G", destination).output().lines().toList();
        } catch (TimeoutException hung) {
            configuration = List.of();
        }
        var words = unattended(program, options, configuration);
        if (configuration.contains("controlpersist no")) {
            words.add("-oControlMaster=no");
        }
        words.addAll(destination);
        return words;
    }

    /// Returns a modifiable command line that ends with the destination.
    List<String> with(List<String> options) {
        var words = unattended(program, options, configuration);
        TUNNEL_OPTIONS.forEach(option -> words.add("-o" + option));
        words.addAll(host.arguments());
        return words;
    }

    private static List<String> unattended(
            List<String> program, List<String> options, List<String> configuration) {
        var words = new ArrayList<>(program);
        words.addAll(options);
        UNATTENDED.forEach(option -> words.add("-o" + option));
        configuration.stream()
                .filter(CORRECTIONS::containsKey)
                .forEach(line -> words.add("-o" + CORRECTIONS.get(line)));
        return words;
    }

    private static ProgramResult query(
            List<String> program, String option, List<String> destination)
            throws IOException, InterruptedException, TimeoutException {
        var words = new ArrayList<>(program);
        words.add(option);
        // Without a command, `ForkAfterAuthentication yes` fails even a query.
        words.add("-oRemoteCommand=true");
        words.addAll(destination);
        return Subprocess.start(new ProcessBuilder(words)).await(LOGIN_TIME);
    }

    private ProgramResult query(String option) throws IOException, InterruptedException {
        try {
            return query(program, option, host.arguments());
        } catch (IOException missing) {
            throw new SshException(Kind.NOT_INSTALLED, host, String.valueOf(missing.getMessage()));
        } catch (TimeoutException hung) {
            throw new SshException(Kind.TUNNEL_BROKEN, host, "ssh " + option + " does not end");
        }
    }
}
