package dev.pileus.command;

import dev.pileus.base.internal.Deadline;
import dev.pileus.base.internal.Retry;
import dev.pileus.model.backupjob.internal.BackupJournals;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus backup job`: the run that a schedule starts. It is recorded before it connects.
@Command(
        name = "job",
        description = "Takes the backup that backup schedule has set up. Exits as backup run does.")
final class BackupJobCommand extends ConsoleCommand {
    @Parameters(paramLabel = "ID", description = "as in the files that backup schedule writes")
    String id = "";

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "keep trying to connect for so long (0)")
    int seconds;

    @Override
    protected int run(Invocation invocation) {
        if (seconds < 0) {
            throw new CommandFailure(Phrase.of("backupjob.cli.negative"), CommandFailure.USAGE);
        }
        var journal =
                new BackupJournals(invocation.directory())
                        .withId(id)
                        .filter(one -> one.access().isPresent())
                        .orElseThrow(() ->
                                new CommandFailure(
                                        Phrase.of(
                                                "backupjob.cli.unknown",
                                                id,
                                                invocation.directory().toString())));
        var setup = journal.requireSetup();
        var options = ConnectOptions.of(journal.access().orElseThrow());
        var run = new BackupExecution(invocation, setup.settings(), setup.retention());
        return run.recorded(
                journal,
                true,
                recorder -> {
                    try (var cluster = open(options, invocation)) {
                        return run.take(cluster, recorder);
                    }
                });
    }

    private ConnectedCluster open(ConnectOptions options, Invocation invocation) {
        var end = Deadline.in(Duration.ofSeconds(seconds));
        while (true) {
            try {
                return options.open(invocation);
            } catch (CommandFailure failure) {
                // Pauses long, since a bastion may ban a client that fails often.
                if (end.passed() || !Retry.pause(Duration.ofSeconds(Math.min(seconds, 60)))) {
                    throw failure;
                }
            }
        }
    }
}
