package dev.pileus.command;

import dev.pileus.model.connections.CommandLineLogin.LoginException;
import dev.pileus.model.connections.Target;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus logout`: ends the login to one cluster, or all logins.
@Command(
        name = "logout",
        description = {
            "Deletes a login, and revokes it at the identity provider.",
            "Without --connect, ends every login of Pileus. Those of incus and lxc stay."
        })
final class LogoutCommand extends ConsoleCommand {
    @Option(
            names = "--connect",
            paramLabel = "TARGET",
            converter = ConnectOptions.TargetText.class,
            description =
                    "a saved connection, a remote of the incus or lxc client, or https://HOST:PORT")
    private @Nullable Target target;

    @Override
    protected int run(Invocation invocation) {
        var connector = ConnectOptions.connector(invocation, ConnectOptions.book(invocation));
        try {
            if (target == null) {
                connector.logins().logoutAll().forEach(invocation::println);
            } else {
                invocation.println(
                        connector
                                .logins()
                                .logout(
                                        ConnectOptions.found(invocation, connector, target)
                                                .connection()));
            }
            return 0;
        } catch (LoginException failed) {
            throw new CommandFailure(failed.words());
        }
    }
}
