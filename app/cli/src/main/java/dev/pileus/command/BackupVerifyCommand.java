package dev.pileus.command;

import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus backup verify`: reads backups, and compares every file with its checksum.
@Command(
        name = "verify",
        description = {
            "Compares every file of the backups with its checksum. Needs no cluster.",
            "Exits with 0 if all are intact, and complete or thinned, and with 1 otherwise or if there is none."
        })
final class BackupVerifyCommand extends ConsoleCommand {
    @Option(
            names = "--from",
            required = true,
            paramLabel = BackupLocationOptions.LABEL,
            description = "the folder or repository of the backups")
    String from = "";

    @Parameters(paramLabel = "ID", description = "only these backups; latest is the newest")
    List<String> ids = new ArrayList<>();

    @Override
    protected int run(Invocation invocation) {
        var folder = BackupLocationOptions.source(from, invocation);
        var backups =
                ids.isEmpty()
                        ? folder.list()
                        : ids.stream()
                                .map(id -> folder.read(id, invocation.clock().instant()))
                                .toList();
        if (backups.isEmpty()) {
            throw new CommandFailure(BackupLocationOptions.whyEmpty(folder, from));
        }
        long failed = backups.stream().filter(backup -> !verify(backup, invocation)).count();
        if (failed > 0) {
            throw new CommandFailure(Phrase.of("backup.verify.failed", failed, backups.size()));
        }
        return 0;
    }

    private boolean verify(StoredBackup backup, Invocation invocation) {
        var line = new ProgressLine(invocation);
        double total = backup.manifest().map(BackupManifest::bytes).orElse(0L);
        var activity = Phrase.of("backup.verify.progress", backup.id());
        var problems = BackupVerifier.verify(backup, bytes -> line.show(activity, bytes / total));
        line.clear();
        problems.forEach(problem ->
                invocation.println(backup.id() + ": " + invocation.messages().text(problem)));
        if (!problems.isEmpty()) {
            return false;
        }
        invocation.println(Phrase.of("backup.verify.intact", backup.id()));
        // Reads the state again, since the verification may have cleared a mark of damage.
        var current = StoredBackup.read(backup.store(), backup.name());
        var remarks = current.remarks().stream().filter(one -> one.tone() != Tone.OK).toList();
        PlanText.remarks(remarks, invocation.messages()).forEach(invocation::println);
        return current.isComplete() || current.state() == StoredBackup.State.THINNED;
    }
}
