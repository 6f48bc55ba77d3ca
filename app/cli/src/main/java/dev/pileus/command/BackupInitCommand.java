package dev.pileus.command;

import dev.pileus.model.backup.job.Repositories;
import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus backup init`: creates a restic repository, which no other command does.
@Command(
        name = "init",
        description = {
            "Creates a restic repository, with the password that RESTIC_PASSWORD_FILE or restic's other variables give. A lost password loses all backups.",
            "Exits with 4 if that is not confirmed."
        })
final class BackupInitCommand extends ConsoleCommand {
    @Option(
            names = "--to",
            required = true,
            paramLabel = "restic:REPO",
            description = "the repository to create")
    String to = "";

    @Option(names = "--yes", description = "accept the warning without a question")
    boolean yes;

    @Override
    protected int run(Invocation invocation) {
        if (!ResticLocation.matches(to)) {
            throw new CommandFailure(Phrase.of("backupjob.init.folder"), CommandFailure.USAGE);
        }
        var location = BackupLocationOptions.store(to, invocation).location();
        invocation.println(Phrase.of("backupjob.init.warning"));
        ConsentPrompt.confirm(
                invocation,
                List.of(
                        new ConsentPrompt(
                                Phrase.of("backupjob.init.question", location), "--yes", yes)));
        new Repositories(invocation.directory()).create(location, Optional.empty());
        invocation.println(Phrase.of("backupjob.init.done", location));
        return 0;
    }
}
