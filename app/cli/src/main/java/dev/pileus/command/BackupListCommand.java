package dev.pileus.command;

import dev.pileus.model.backup.internal.BackupFolder;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus backup list`: prints the backups of a folder.
@Command(name = "list", description = "Lists the backups in a folder, newest first.")
final class BackupListCommand extends ConsoleCommand {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "DIR",
            description = "the folder of the backups")
    Path from = Path.of("");

    @Override
    protected int run(Invocation invocation) {
        for (var backup : new BackupFolder(from).list()) {
            invocation.println(
                    backup.id() + "  " + invocation.messages().text(backup.state().words()));
        }
        return 0;
    }
}
