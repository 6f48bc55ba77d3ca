package dev.pileus.command;

import dev.pileus.model.backup.proof.BackupProof;
import dev.pileus.model.backup.proof.ProofRequest;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Planner;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus backup test`: tests backups. Asks nothing, since it changes only what it creates.
@Command(
        name = "test",
        description = {
            "Restores the newest archive of each instance into a scratch project without networks or host devices, starts it, runs its check, and deletes it again.",
            "Exits with 0 if all pass their check or, without one, start from an archive of one moment, 1 otherwise, and 4 if the test is refused."
        })
final class BackupTestCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Mixin private final BackupLocationOptions backups = new BackupLocationOptions();

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "only this project; may be repeated")
    List<String> projects = new ArrayList<>();

    @Option(
            names = "--command",
            paramLabel = "COMMAND",
            description =
                    "a shell command that must succeed in each instance; default: its user.pileus.backup.test, else its user.pileus.readiness.command")
    Optional<String> command = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "the time limit of the command; default: 300")
    long seconds = ProofRequest.LIMIT.toSeconds();

    @Option(names = "--pool", paramLabel = "POOL", description = "restore into this pool")
    Optional<String> pool = Optional.empty();

    @Option(names = "--member", paramLabel = "MEMBER", description = "restore on this member")
    Optional<String> member = Optional.empty();

    @Option(
            names = "--privileged",
            description = "keep privileged containers privileged; they can then reach the host")
    boolean privileged;

    @Option(names = "--dry-run", description = "only print the plan")
    boolean dryRun;

    @Parameters(paramLabel = "NAME", description = "only these instances")
    List<String> names = new ArrayList<>();

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        var proof = new BackupProof(backups.location(invocation), request());
        // Reports the faults of the folder before it connects.
        BackupChoice.of(
                        proof.from(),
                        invocation.directory(),
                        RestoreSelection.EVERYTHING,
                        invocation.clock())
                .notices()
                .forEach(invocation::warn);
        try (var cluster = connect.open(invocation)) {
            var facts = ClusterReading.facts(proof, cluster, invocation);
            var plan = Planner.plan(proof, facts);
            ApplyCommand.review(plan, facts.image(), cluster, invocation);
            if (dryRun) {
                invocation.println(Phrase.of("proof.dryRun"));
                return proof.draft(facts).leavesOut() ? CommandFailure.FAILED : 0;
            }
            var consent = Consent.to(plan).onProduction();
            var outcome = new TerminalRun(invocation, plan).carryOut(cluster, consent);
            if (outcome.isDone()) {
                return 0;
            }
            // Repeats the failure on standard error, which is what cron mails.
            invocation.warn(outcome.remarks().getFirst().sentences());
            return CommandFailure.FAILED;
        }
    }

    /// Returns what the options ask for, or fails if they are wrong.
    ProofRequest request() {
        // An unset shell variable must not turn a check into a mere start.
        if (Stream.of(backups.id, command, pool, member)
                .flatMap(Optional::stream)
                .anyMatch(String::isBlank)) {
            throw new CommandFailure(Phrase.of("proof.usage.empty"), CommandFailure.USAGE);
        }
        if (seconds < 1 || seconds > Duration.ofDays(1).toSeconds()) {
            throw new CommandFailure(Phrase.of("proof.usage.timeout"), CommandFailure.USAGE);
        }
        return new ProofRequest(
                new BackupScope(projects, names),
                command.orElse(""),
                Duration.ofSeconds(seconds),
                pool.orElse(""),
                member.orElse(""),
                privileged);
    }
}
