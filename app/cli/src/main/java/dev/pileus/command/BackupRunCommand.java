package dev.pileus.command;

import dev.pileus.model.backup.internal.BackupSettings;
import dev.pileus.model.backupjob.internal.BackupJournals;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus backup run`: takes a backup. Asks nothing, since it changes no instance or volume.
@Command(
        name = "run",
        description = {
            "Exports instances and custom volumes, with their definitions, into a new backup.",
            "Exits with 0 if the backup is complete, 1 if it is incomplete or has failed, and 4 if it is refused."
        })
final class BackupRunCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "the folder of the backups; its parent must exist")
    Path to = Path.of("");

    @Mixin private final BackupOptions content = new BackupOptions();
    @Mixin private final RetentionOptions keep = new RetentionOptions();

    @Option(
            names = "--dry-run",
            description = "only print the plan, and which backups would be kept")
    boolean dryRun;

    @Override
    protected int run(Invocation invocation) {
        var run = new BackupExecution(invocation, content.settings(to), keep.policy());
        try (var cluster = open(run.settings(), invocation)) {
            return dryRun
                    ? run.dryRun(cluster)
                    : run.recorded(
                            run.job(cluster).journal(),
                            false,
                            recorder -> run.take(cluster, recorder));
        }
    }

    private ConnectedCluster open(BackupSettings settings, Invocation invocation) {
        try {
            return connect.open(invocation);
        } catch (CommandFailure failure) {
            if (!dryRun && failure.status() != CommandFailure.USAGE) {
                new BackupJournals(invocation.directory())
                        .find(connect.resolve(invocation))
                        .ifPresent(journal ->
                                journal.recordFailure(
                                        settings, failure.words(), invocation.clock().instant()));
            }
            throw failure;
        }
    }
}
