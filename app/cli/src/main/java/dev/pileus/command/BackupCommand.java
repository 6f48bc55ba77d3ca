package dev.pileus.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus backup`: the commands for backups in a folder or restic repository.
@Command(
        name = "backup",
        description =
                "Backs up instances, volumes and their definitions into a folder or restic repository, and restores them.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            BackupInitCommand.class,
            BackupRunCommand.class,
            BackupListCommand.class,
            BackupVerifyCommand.class,
            BackupTestCommand.class,
            BackupRestoreCommand.class,
            BackupExtractCommand.class,
            BackupPruneCommand.class,
            BackupScheduleCommand.class,
            BackupJobCommand.class,
        })
final class BackupCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this text, and exit")
    boolean help;
}
