package dev.pileus.command;

import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.RestoreMapping;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus backup restore`: shows the plan of a restore, and runs it.
@Command(
        name = "restore",
        description = {
            "Restores an instance, a volume, a project or everything from a backup. Overwrites nothing.",
            "Exits with 0 when all is restored, 1 on failure or if something is left out, 3 if the plan changed while it was confirmed, 4 if it is refused or not confirmed, 5 if the result differs, and 6 if it cannot be read."
        })
final class BackupRestoreCommand extends ConsoleCommand {
    private static final Pattern VOLUME =
            Pattern.compile("(?:([^/]+)/)?(.+?)(?:@([^@]+))?", Pattern.DOTALL);

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Mixin private final BackupLocationOptions backups = new BackupLocationOptions();

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "only this project, or the project of the instance or volume")
    Optional<String> project = Optional.empty();

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            description = "only this instance, with its volumes and definitions")
    Optional<String> instance = Optional.empty();

    @Option(
            names = "--volume",
            paramLabel = "[POOL/]NAME[@MEMBER]",
            description = "only this custom volume")
    Optional<String> volume = Optional.empty();

    @Option(
            names = "--bucket",
            paramLabel = "[POOL/]NAME[@MEMBER]",
            description = "only this storage bucket")
    Optional<String> bucket = Optional.empty();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "a new name for the instance, volume or bucket")
    Optional<String> name = Optional.empty();

    @Option(names = "--pool", paramLabel = "OLD=NEW", description = "map a pool; may be repeated")
    Map<String, String> pools = new HashMap<>();

    @Option(
            names = "--network",
            paramLabel = "OLD=NEW",
            description = "map a network or a parent interface; may be repeated")
    Map<String, String> networks = new HashMap<>();

    @Option(
            names = "--member",
            paramLabel = "OLD=NEW",
            description = "map a member; may be repeated")
    Map<String, String> members = new HashMap<>();

    @Option(
            names = "--start",
            description = "start the instance, or of several those that were running")
    boolean start;

    @Option(
            names = "--settings",
            description = "also restore server and member settings, trusted clients and images")
    boolean settings;

    @Mixin private final ConsentOptions options = new ConsentOptions();

    @Option(names = "--dry-run", description = "only print the plan")
    boolean dryRun;

    @Mixin private final PlanOutput output = new PlanOutput();

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        var request =
                new RestoreRequest(
                        backups.location(invocation),
                        selection(),
                        new RestoreMapping(pools, networks, members),
                        name.orElse(""),
                        start,
                        settings);
        // Reports the faults of the folder before it connects.
        BackupChoice.of(
                        request.from(),
                        invocation.directory(),
                        request.selection(),
                        invocation.clock())
                .notices()
                .forEach(invocation::warn);
        try (var cluster = connect.open(invocation)) {
            var facts = ClusterReading.facts(request, cluster, invocation);
            if (output.isGiven()) {
                return output.save(request, facts, cluster, invocation);
            }
            var plan = Planner.plan(request, facts);
            ApplyCommand.review(plan, facts.image(), cluster, invocation);
            if (dryRun) {
                invocation.println(Phrase.of("restore.dryRun"));
                return request.draft(facts).isWhole() ? 0 : CommandFailure.FAILED;
            }
            var consent = options.obtain(plan, cluster, invocation);
            if (options.asks(plan, cluster)) {
                var now = ClusterReading.facts(request, cluster, invocation);
                if (!request.draft(now).steps().equals(request.draft(facts).steps())) {
                    throw new CommandFailure(Phrase.of("restore.outdated"), ApplyCommand.OUTDATED);
                }
                var runner = PlanRunner.of(cluster.connection());
                ApplyCommand.refuse(
                        runner.refusals(Planner.plan(request, now), consent), ApplyCommand.REFUSED);
            }
            return ApplyCommand.status(
                    plan, new TerminalRun(invocation, plan).carryOut(cluster, consent));
        }
    }

    private RestoreSelection selection() {
        var selection = selection(project, instance, volume, bucket);
        require(name.filter(String::isBlank).isEmpty(), "restore.usage.empty");
        require(name.isEmpty() || selection.kind().isPresent(), "restore.usage.name");
        require(!settings || selection.equals(RestoreSelection.EVERYTHING), "backupsettings.usage");
        return selection;
    }

    /// Reads the options that name a project, an instance, a volume or a bucket.
    static RestoreSelection selection(
            Optional<String> project,
            Optional<String> instance,
            Optional<String> volume,
            Optional<String> bucket) {
        // An unset shell variable must not select everything.
        require(
                Stream.of(project, instance, volume, bucket)
                        .flatMap(Optional::stream)
                        .noneMatch(String::isBlank),
                "restore.usage.empty");
        require(
                Stream.of(instance, volume, bucket).flatMap(Optional::stream).count() <= 1,
                "restore.usage.both");
        var within = project.orElse("");
        var parts = VOLUME.matcher(volume.or(() -> bucket).orElse(""));
        if (parts.matches()) {
            return new RestoreSelection(
                    Optional.of(
                            bucket.isPresent() ? BackupItem.Kind.BUCKET : BackupItem.Kind.VOLUME),
                    within,
                    Objects.toString(parts.group(1), ""),
                    parts.group(2),
                    Objects.toString(parts.group(3), ""));
        }
        return instance.map(one -> RestoreSelection.instance(within, one))
                .orElse(RestoreSelection.project(within));
    }

    static void require(boolean valid, String key) {
        if (!valid) {
            throw new CommandFailure(Phrase.of(key), CommandFailure.USAGE);
        }
    }
}
