package dev.pileus.model.hosts;

import dev.pileus.base.ShellWords;
import dev.pileus.client.HostAddress;
import dev.pileus.client.route.SshCommand;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Leads ssh to the members' hosts along the route of their cluster's connection. Off that route, a
/// member's private address may belong to another host.
public record HostRoute(Route route) {
    private static final Pattern OWN_JUMP =
            Pattern.compile("-[46AaCqTvx]*J.*|(-o)?(?i:ProxyJump|ProxyCommand)[=\\s].*");

    /// Returns the ssh host that commands jump through, unless their destination names its own.
    public Optional<SshHost> jump() {
        return switch (route) {
            case Route.Bastion(var host) -> Optional.of(host);
            case Route.MemberSocket(var host, _) -> Optional.of(host);
            case Route.Environment _, Route.Direct _, Route.Proxy _ -> Optional.empty();
        };
    }

    /// Returns the shell for a destination as `ssh` takes it; the empty one is this computer.
    public CommandShell shell(String destination) {
        var words = SshArguments.split(destination);
        if (words.isEmpty() || words.stream().anyMatch(OWN_JUMP.asMatchPredicate())) {
            return new MemberShell(destination);
        }
        if (route instanceof Route.Proxy
                && HostAddress.tryParse(SshArguments.host(destination))
                        .flatMap(HostAddress::ip)
                        .isPresent()) {
            return new BehindProxy(destination);
        }
        return jump().filter(host -> !host.arguments().equals(words))
                .<CommandShell>map(host -> new Jump(host, destination))
                .orElseGet(() -> new MemberShell(destination));
    }

    private record Jump(SshHost bastion, String destination) implements CommandShell {
        /// Returns the equivalent that a user can try in a terminal.
        @Override
        public String host() {
            return "-J " + bastion + " " + destination;
        }

        /// Uses `ProxyCommand`, since the login of `-J` ignores `BatchMode` and may prompt. Shares
        /// no master connection, which may lead to the same address on another network. The
        /// bastion's login logs at `INFO`, the level at which it tells why a host cannot be
        /// reached.
        @Override
        public HostReply run(String command, String input)
                throws IOException, InterruptedException {
            List<String> login;
            try {
                login =
                        SshCommand.forLogin(
                                SshTunnel.program(),
                                List.of("-oLogLevel=INFO"),
                                bastion.arguments());
            } catch (IOException missing) {
                return new HostReply.SshMissing();
            }
            login.replaceAll(word -> word.replace("%", "%%"));
            login.add(1, "-W[%h]:%p");
            var proxy = login.stream().map(Jump::quoted).collect(Collectors.joining(" "));
            var reply =
                    new MemberShell(
                                    "-oControlPath=none "
                                            + SshArguments.quoted("-oProxyCommand=" + proxy)
                                            + " "
                                            + destination)
                            .run(command, input);
            return reply instanceof HostReply.NotConnected(_, var output)
                    ? new HostReply.NotConnected(host(), output)
                    : reply;
        }

        /// Quotes for the user's shell. On Windows, ssh starts the command without one.
        private static String quoted(String word) {
            if (File.separatorChar == '/') {
                return ShellWords.quotedIfNeeded(word);
            }
            return word.contains(" ") ? '"' + word + '"' : word;
        }
    }

    /// Fails every command, without starting `ssh`.
    private record BehindProxy(String host) implements CommandShell {

        @Override
        public HostReply run(String command, String input) {
            return new HostReply.Unusable(Phrase.of("repair.ssh.behindProxy", host));
        }
    }
}
