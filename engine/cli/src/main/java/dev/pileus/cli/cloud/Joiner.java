package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Dialogue;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.cloud.session.JoinAgent;
import dev.pileus.cloud.session.Passphrase;
import java.util.List;
import java.util.Optional;

/// Runs the joining side of a cluster set-up: waits for the initiator (`cloud init` or the console)
/// to make this server a member.
final class Joiner {
    private final CloudHost local;
    private final HostReport self;
    private final SessionOptions options;
    private final Report report;

    Joiner(CloudHost local, HostReport self, SessionOptions options, Report report) {
        this.local = local;
        this.self = self;
        this.options = options;
        this.report = report;
    }

    /// Asks for the passphrase, and returns when this server has joined.
    void run(Dialogue dialogue) {
        introduce();
        if (hasJoined()) {
            // Offers to continue although this server is a member: the set-up may be unfinished on
            // another server that missed the initiator's final call, and continuing it needs all
            // members.
            report.line(self.name() + " is already a member of a cluster.");
            if (!dialogue.confirm("Is its set-up unfinished, and to be continued?", false)) {
                throw new CommandException("Nothing was changed");
            }
        }
        await(options.joining(askPassphrase(dialogue), self.name()));
    }

    /// Joins a cluster with the settings of a preseed. Blocks until this server has joined; returns
    /// at once if it is already a member.
    void run(CloudPreseed preseed) {
        if (!preseed.systems().isEmpty() && preseed.system(self.name()).isEmpty()) {
            throw new CommandException(
                    "this server, %s, is not among the systems of the preseed"
                            .formatted(self.name()));
        }
        introduce();
        if (hasJoined()) {
            report.line(self.name() + " is already a member of a cluster. Nothing was changed.");
            return;
        }
        var settings = options.joining(preseed.session(), self.name());
        await(settings.listeningOn(preseed.addressOf(self).orElse(""), settings.port()));
    }

    private boolean hasJoined() {
        return self.unfinished().isEmpty()
                && self.daemon().filter(daemon -> !daemon.memberName().isEmpty()).isPresent();
    }

    /// Prints this server's name, daemon and problems. Fails only if no daemon answers; other
    /// problems can be fixed while the server waits to join.
    private void introduce() {
        report.notices(self.problems());
        var daemon =
                self.daemon()
                        .orElseThrow(() ->
                                new CommandException(
                                        "no daemon answers, so this server cannot join"));
        report.line(
                "This server is %s, with %s %s."
                        .formatted(self.name(), daemon.product().title(), daemon.version()));
        if (self.unfinished().isPresent()) {
            report.line("It has an unfinished set-up, which the initiator can continue.");
        }
    }

    /// Asks for the passphrase until all its words are in the word list. Accepts other words when
    /// the same passphrase is typed twice in a row, since an initiator with a preseed may use any
    /// words.
    static Passphrase askPassphrase(Dialogue dialogue) {
        var previous = Optional.<Passphrase>empty();
        while (true) {
            var answer = dialogue.ask("Passphrase");
            try {
                var passphrase = Passphrase.parse(answer);
                List<String> typos = passphrase.typos();
                if (typos.isEmpty() || previous.equals(Optional.of(passphrase))) {
                    return passphrase;
                }
                previous = Optional.of(passphrase);
                dialogue.complain(
                        "Not in the word list: %s. Check the passphrase, and type it again."
                                .formatted(String.join(", ", typos)));
            } catch (CloudException e) {
                dialogue.complain(e.notice().text());
            }
        }
    }

    private void await(JoinAgent.Settings settings) {
        try (var agent = JoinAgent.start(settings, local, report::notice)) {
            var outcome = agent.await();
            if (outcome != JoinAgent.Outcome.JOINED) {
                throw new CloudException(outcome.notice());
            }
            report.line(outcome.notice().text());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted", e);
        }
    }
}
