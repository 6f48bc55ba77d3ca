package dev.pileus.cli.cloud;

import dev.pileus.base.DurableFiles;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.cloud.session.LanLookup;
import dev.pileus.cloud.session.Passphrase;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `cloud init`: builds a cluster of the servers that run `cloud join`, or adds them to one.
@Command(
        name = "init",
        description = "Builds a cluster of servers that run cloud join, or adds them to this one.",
        mixinStandardHelpOptions = true)
final class CloudInitCommand implements Runnable {
    @Mixin private final Terminal console = new Terminal();
    @Mixin private final DaemonOption daemon = new DaemonOption();
    @Mixin private final PreseedOption answers = new PreseedOption();
    @Mixin private final SessionOptions session = new SessionOptions();

    @Option(names = "--save", paramLabel = "FILE", description = "write the answers as a preseed")
    private @Nullable Path saveTo;

    @Override
    public void run() {
        session.check();
        var preseed = answers.read();
        if (preseed.isPresent() && saveTo != null) {
            throw new CommandException("give --preseed or --save, not both");
        }
        var report = new Report(console.out());
        var socket = daemon.socketIfAny();
        var local = socket.map(LocalDaemon::new).orElse(LocalDaemon.ABSENT);
        try (var host = local.openHost()) {
            var self = host.host().inspect();
            if (preseed.isPresent() && !preseed.get().isInitiator(self)) {
                new Joiner(host, self, session, report).run(preseed.get());
                return;
            }
            var dialogue = console.dialogue();
            // If the local daemon does not answer, asks whether to build a new cluster without this
            // computer; with a preseed, fails. This computer may be a member of the cluster to
            // which the servers were meant to be added.
            if (socket.isPresent() && self.daemon().isEmpty()) {
                report.notices(self.problems());
                if (preseed.isPresent()
                        || !dialogue.confirm("Build a new cluster without this computer?", false)) {
                    throw new CommandException("the daemon of this computer does not answer");
                }
            }
            var context =
                    new SetupContext(
                            new Initiator(
                                    host, self, local.cephServices(), local.pendingAddition()),
                            session,
                            // Passes no change listener, since LookupDialogue polls for found
                            // servers.
                            settings -> LanLookup.start(settings, () -> {}),
                            () -> UUID.randomUUID().toString(),
                            InstantSource.system());
            if (preseed.isPresent()) {
                new UnattendedSetup(preseed.get(), context, report).run();
            } else {
                new GuidedSetup(context, dialogue, report)
                        .run(Passphrase.random(new SecureRandom()), plan -> save(plan, report));
            }
        }
    }

    /// Saves the user's answers as a preseed in the `--save` file, if one is given. Prints them if
    /// the file cannot be written, so that they are not lost.
    private void save(CloudPlan plan, Report report) {
        if (saveTo == null) {
            return;
        }
        var text = CloudPreseed.write(plan.spec(), plan.survey());
        try {
            DurableFiles.writePrivate(saveTo, text);
            report.line("The answers are saved in " + saveTo + ".");
        } catch (IOException e) {
            report.line(
                    "Cannot write %s (%s). The answers are:\n%s"
                            .formatted(saveTo, PreseedOption.reason(e), text));
        }
    }
}
