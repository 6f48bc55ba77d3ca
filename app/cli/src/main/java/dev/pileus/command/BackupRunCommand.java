package dev.pileus.command;

import dev.pileus.model.backup.internal.BackupPlan;
import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.BackupSettings;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "only this project; may be repeated")
    List<String> projects = new ArrayList<>();

    @Option(
            names = "--compression",
            paramLabel = "gzip|zstd|xz|none",
            description = "default: gzip")
    String compression = "";

    @Option(names = "--dry-run", description = "only print the plan")
    boolean dryRun;

    @Parameters(
            paramLabel = "NAME",
            description = "only these instances, with their volumes, and custom volumes")
    List<String> names = new ArrayList<>();

    @Override
    protected int run(Invocation invocation) {
        var settings = settings();
        try (var cluster = connect.open(invocation)) {
            var plan = BackupPlan.prepare(cluster.connection(), settings, invocation.clock());
            var messages = invocation.messages();
            PlanText.lines(plan.sheet(messages), messages).forEach(invocation::println);
            var consent = Consent.to(plan).onProduction();
            var refusals = PlanRunner.of(cluster.connection()).refusals(plan, consent);
            if (!refusals.isEmpty()) {
                throw new CommandFailure(refusals.getFirst().sentences(), ApplyCommand.REFUSED);
            }
            if (dryRun) {
                return plan.isIncomplete() ? CommandFailure.FAILED : 0;
            }
            invocation.println("");
            var outcome = new TerminalRun(invocation, plan).transfer(cluster, consent);
            if (!outcome.isDone()) {
                // Repeats the reason on standard error, which is what cron mails.
                outcome.remarks().stream()
                        .filter(one -> one.tone() == Tone.DANGER)
                        .findFirst()
                        .ifPresent(reason -> invocation.warn(reason.sentences()));
            }
            return outcome.isDone() ? 0 : CommandFailure.FAILED;
        }
    }

    private BackupSettings settings() {
        if (to.toString().isEmpty()) {
            throw new CommandFailure(Phrase.of("backup.folder.empty"), CommandFailure.USAGE);
        }
        try {
            return new BackupSettings(to, new BackupScope(projects, names), compression);
        } catch (FailedException wrong) {
            throw new CommandFailure(wrong.words(), CommandFailure.USAGE);
        }
    }
}
