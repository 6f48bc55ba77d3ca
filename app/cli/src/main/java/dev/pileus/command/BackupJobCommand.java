package dev.pileus.command;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.SavedSchedule;
import dev.pileus.model.backup.job.ScheduleTurn;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus backup job`: the run that a schedule starts. It is recorded before it connects.
@Command(
        name = "job",
        description =
                "Runs what backup schedule has set up, once the other schedules of its cluster and folder have ended. Exits as backup run or backup test does.")
final class BackupJobCommand extends ConsoleCommand {
    private static final Duration LONGEST_WAIT = Duration.ofHours(12);

    @Parameters(paramLabel = "ID", description = "as in the files that backup schedule writes")
    String id = "";

    @Option(
            names = "--name",
            paramLabel = "SCHEDULE",
            description = "which of the cluster's schedules (default)")
    String name = BackupSetup.DEFAULT;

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
                        .filter(one ->
                                one.schedule(name).flatMap(SavedSchedule::access).isPresent())
                        .orElseThrow(() ->
                                new CommandFailure(
                                        Phrase.of(
                                                "backupjob.cli.unknown",
                                                id + " (" + name + ")",
                                                invocation.directory().toString())));
        var saved = journal.schedule(name).orElseThrow();
        var setup = saved.setup();
        var access = saved.access().orElseThrow();
        return BackupExecution.recorded(
                journal.begin(setup, invocation.clock().instant()),
                recorder -> {
                    try (var _ =
                                    ScheduleTurn.await(
                                            journal,
                                            setup,
                                            LONGEST_WAIT,
                                            () ->
                                                    invocation.println(
                                                            Phrase.of("backupjob.turn.waiting")));
                            var cluster = open(ConnectOptions.of(access), invocation)) {
                        var run = new BackupExecution(invocation, setup.request());
                        if (!setup.isTest()) {
                            return run.take(cluster, recorder);
                        }
                        recorder.confirm(run.job(cluster).journal());
                        return new ScheduledProof(setup).run(access, recorder, invocation);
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
