package dev.pileus.cli.cloud;

import dev.pileus.cli.base.Terminal;
import dev.pileus.cloud.session.Passphrase;
import java.security.SecureRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `cloud`: builds a cluster from bare servers, and adds and removes its members.
@Command(
        name = "cloud",
        description = "Builds a cluster with shared storage from bare servers.",
        subcommands = {
            CloudInitCommand.class,
            JoinCommand.class,
            StatusCommand.class,
            RemovalCommand.class,
            CloudCommand.PassphraseCommand.class,
            ServeCommand.class
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
public final class CloudCommand {
    /// `cloud passphrase`: prints random words for a preseed.
    @Command(
            name = "passphrase",
            description = "Prints a new passphrase for a preseed.",
            mixinStandardHelpOptions = true)
    static final class PassphraseCommand implements Runnable {
        @Mixin private final Terminal console = new Terminal();

        @Override
        public void run() {
            console.print(Passphrase.random(new SecureRandom()).text() + "\n");
        }
    }
}
