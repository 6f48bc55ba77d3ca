package dev.pileus.cli.cloud;

import dev.pileus.cli.base.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `cloud join`: lets the initiator that knows the passphrase set this server up.
@Command(
        name = "join",
        description = "Lets cloud init or the console make this server a member.",
        mixinStandardHelpOptions = true)
final class JoinCommand implements Runnable {
    @Mixin private final Terminal console = new Terminal();
    @Mixin private final DaemonOption daemon = new DaemonOption();
    @Mixin private final PreseedOption answers = new PreseedOption();
    @Mixin private final SessionOptions session = new SessionOptions();

    @Override
    public void run() {
        session.check();
        var preseed = answers.read();
        try (var local = new LocalDaemon(daemon.socket()).openHost()) {
            var joiner =
                    new Joiner(local, local.host().inspect(), session, new Report(console.out()));
            preseed.ifPresentOrElse(joiner::run, () -> joiner.run(console.dialogue()));
        }
    }
}
