package dev.pileus.command;

import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.text.Phrase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus backup run`: takes a backup. Asks nothing, since it leaves instances and volumes as it
/// found them.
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
            paramLabel = BackupLocationOptions.LABEL,
            description =
                    "a folder, whose parent must exist, or a repository that backup init has created")
    String to = "";

    @Mixin private final BackupOptions content = new BackupOptions();
    @Mixin private final RetentionOptions keep = new RetentionOptions();

    @Option(
            names = "--dry-run",
            description = "only print the plan, and which backups would be kept")
    boolean dryRun;

    @Option(
            names = "--start-afresh",
            description = "accept a folder that has lost the backups that were written to it")
    boolean afresh;

    @Mixin private final PlanOutput output = new PlanOutput();

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        dryRun |= output.isGiven();
        if (afresh && dryRun) {
            throw new CommandFailure(Phrase.of("backupjob.cli.afresh"), CommandFailure.USAGE);
        }
        var request = new BackupRequest(content.settings(to, invocation), keep.policy());
        var run = new BackupExecution(invocation, request);
        try (var cluster = open(request.settings(), invocation)) {
            if (output.isGiven()) {
                return output.save(
                        request,
                        ClusterReading.facts(request, cluster, invocation),
                        cluster,
                        invocation);
            }
            if (dryRun) {
                return run.dryRun(cluster);
            }
            var journal = run.job(cluster).journal();
            var store = run.job(cluster).store(to);
            if (afresh) {
                journal.startAfresh(store);
            }
            return BackupExecution.recorded(
                    journal.begin(store, request.settings().scope(), invocation.clock().instant()),
                    recorder -> run.take(cluster, recorder));
        }
    }

    private ConnectedCluster open(BackupSettings settings, Invocation invocation) {
        try {
            return connect.open(invocation);
        } catch (CommandFailure failure) {
            if (!dryRun && failure.status() != CommandFailure.USAGE) {
                new BackupJournals(invocation.directory())
                        .find(connect.lastCluster(invocation), connect.resolve(invocation).name())
                        .ifPresent(journal ->
                                journal.recordFailure(
                                        BackupLocationOptions.store(to, invocation),
                                        settings.scope(),
                                        failure.words(),
                                        invocation.clock().instant()));
            }
            throw failure;
        }
    }
}
