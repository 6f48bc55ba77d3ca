package dev.pileus.command;

import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.job.BackupOwners;
import dev.pileus.model.backup.job.PruneRequest;
import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionDecision;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.connections.DefaultClusterName;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus backup prune`: applies a retention policy to a folder.
@Command(
        name = "prune",
        description = {
            "Deletes the backups that no --keep option keeps, except for the last good copy of each instance and volume. Needs no cluster.",
            "Exits with 1 if it finds damage, or cannot delete."
        })
final class BackupPruneCommand extends ConsoleCommand {
    @Option(
            names = "--from",
            required = true,
            paramLabel = BackupLocationOptions.LABEL,
            description = "the folder or repository of the backups")
    String from = "";

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "the cluster as backup list names it, if the folder holds several")
    String cluster = "";

    @Mixin private final RetentionOptions keep = new RetentionOptions();

    @Option(names = "--dry-run", description = "only print what would be kept, and why")
    boolean dryRun;

    @Override
    protected int run(Invocation invocation) {
        if (keep.policy().keepsAll() || from.isEmpty()) {
            throw new CommandFailure(Phrase.of("retention.cli.noPolicy"), CommandFailure.USAGE);
        }
        var folder = BackupLocationOptions.source(from, invocation);
        var owners = new BackupOwners(new BackupJournals(invocation.directory()));
        var chosen = chosen(folder.stream(), owners);
        var retention =
                new Retention(
                        folder,
                        invocation.directory(),
                        keep.policy(),
                        invocation.clock(),
                        backup ->
                                Optional.of(owners.of(backup))
                                        .filter(key -> key.isEmpty() || chosen.contains(key)));
        return dryRun ? preview(retention, invocation) : prune(retention, invocation);
    }

    private static int prune(Retention retention, Invocation invocation) {
        var request = new PruneRequest(retention.store().location(), retention.policy());
        var facts = request.read(retention);
        var plan = Planner.plan(request, facts);
        RetentionOptions.print(request.draft(facts).shown(), invocation);
        var outcome =
                new TerminalRun(invocation, plan).run(PlanRunner.withoutServer(), Consent.to(plan));
        // The runner refuses a plan that has nothing to delete, which is no failure here.
        return Retention.succeeded(outcome.remarks()) ? 0 : CommandFailure.FAILED;
    }

    /// Returns the keys of the clusters to prune; several if clusters have had the same name.
    private Set<String> chosen(Stream<StoredBackup> backups, BackupOwners owners) {
        var byName = new TreeMap<String, Set<String>>();
        var byDefaultName = new HashMap<String, Set<String>>();
        for (var backup : backups.filter(one -> one.manifest().isPresent()).toList()) {
            var source = backup.manifest().orElseThrow().cluster();
            byName.computeIfAbsent(source.name(), _ -> new HashSet<>()).add(owners.of(backup));
            if (DefaultClusterName.of(source.certificate()).equals(cluster)) {
                // Clusters can share a default name, which has only part of a fingerprint.
                byDefaultName
                        .computeIfAbsent(source.certificate() + source.name(), _ -> new HashSet<>())
                        .add(owners.of(backup));
            }
        }
        var named = cluster.isEmpty() ? byName.values() : byDefaultName.values();
        var choices =
                byName.containsKey(cluster) && !cluster.isEmpty()
                        ? List.of(byName.get(cluster))
                        : named.stream().distinct().toList();
        if (choices.size() != 1 && !byName.isEmpty()) {
            throw new CommandFailure(
                    Phrase.of("retention.cli.cluster", String.join(", ", byName.keySet())),
                    CommandFailure.USAGE);
        }
        return choices.stream().findFirst().orElse(Set.of());
    }

    /// Unlike the plan, also verifies the copies that would remain.
    private static int preview(Retention retention, Invocation invocation) {
        var line = new ProgressLine(invocation);
        var decisions = retention.decide(line::show);
        line.clear();
        RetentionOptions.print(decisions, invocation);
        invocation.println(Phrase.of("retention.cli.dryRun"));
        return decisions.stream().anyMatch(RetentionDecision::damaged) ? CommandFailure.FAILED : 0;
    }
}
