package dev.pileus.model.backup.worth;

import dev.pileus.api.Project;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult.Tested;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What was known of the archives in one store when the results of their tests were read.
public final class BackupWorth {
    public static final BackupWorth UNTESTED = new BackupWorth(List.of(), Optional.empty());

    private static final int NAMED = 5;
    private static final Set<Verdict> INCONCLUSIVE =
            Set.of(Verdict.NOT_RUNNING, Verdict.CHECK_UNFINISHED);

    private final List<ProofResult> results;
    private final Optional<Phrase> unread;
    private final Map<Tested, List<ProofResult>> byInstance;

    /// The tests of a backup or an archive, in a few words for a table.
    public record Rating(Tone tone, Phrase words) {}

    private BackupWorth(List<ProofResult> results, Optional<Phrase> unread) {
        this.results =
                results.stream()
                        .distinct()
                        .sorted(Comparator.comparing(ProofResult::testedAt).reversed())
                        .toList();
        this.unread = unread;
        byInstance = this.results.stream().collect(Collectors.groupingBy(ProofResult::instance));
    }

    /// Reads the results of this computer and those in the store; blocks. See [#unread] for a
    /// failure.
    ///
    /// @param configuration the console's configuration directory
    public static BackupWorth read(Path configuration, BackupStore store) {
        var results = new ArrayList<ProofResult>();
        try {
            var files = ProofResults.of(configuration, store);
            results.addAll(ProofResults.read(files.local()));
            results.addAll(ProofResults.read(files.shared()));
            store.testResults()
                    .forEach(
                            (place, content) -> results.addAll(ProofResults.parse(place, content)));
            return new BackupWorth(results, Optional.empty());
        } catch (FailedException e) {
            return new BackupWorth(results, Optional.of(e.words()));
        }
    }

    /// Returns all results, the newest first.
    public List<ProofResult> results() {
        return results;
    }

    /// Returns why results are missing. An archive without one may then have passed or failed.
    public Optional<Phrase> unread() {
        return unread;
    }

    /// Returns the verdict of an archive's [ProofResult#standing] result.
    public Optional<Verdict> verdict(StoredBackup backup, BackupItem item) {
        return ProofResult.standing(resultsOf(backup, item)).map(ProofResult::verdict);
    }

    private List<ProofResult> resultsOf(StoredBackup backup, BackupItem item) {
        return byInstance.getOrDefault(Tested.of(backup, item), List.of()).stream()
                .filter(result -> result.backupAt().equals(backup.startedAt()))
                .toList();
    }

    /// Returns the merits of an archive, in their order; none if it may lack files.
    public Set<Merit> merits(StoredBackup backup, BackupItem item) {
        var merits = EnumSet.noneOf(Merit.class);
        if (!backup.requireManifest().mayLackFiles(item)) {
            var own = resultsOf(backup, item);
            Stream.of(Merit.values()).filter(merit -> merit.isOf(item, own)).forEach(merits::add);
        }
        return merits;
    }

    /// Returns whether the test of an instance has judged an archive: its own, or by its check that
    /// of an attached volume.
    private boolean concerns(StoredBackup backup, BackupItem tested, BackupItem item) {
        return item.kind() == BackupItem.Kind.INSTANCE
                ? tested.label().equals(item.label())
                : attaches(tested, item)
                        && verdict(backup, tested).filter(Verdict::isOfCheck).isPresent();
    }

    private static boolean attaches(BackupItem user, BackupItem volume) {
        return List.of(user.project(), Project.DEFAULT).contains(volume.project())
                && List.of(user.member(), "").contains(volume.member())
                && Stream.ofNullable(user.instance())
                        .flatMap(instance -> instance.expandedDevices().values().stream())
                        .anyMatch(device ->
                                volume.pool().equals(device.get("pool"))
                                        && (device.get("source") + "/")
                                                .startsWith(volume.name() + "/"));
    }

    /// Rates one archive. A volume has no words, since it is only tested with an instance.
    public Rating rating(StoredBackup backup, BackupItem item) {
        return verdict(backup, item)
                .map(verdict -> new Rating(verdict.tone(), verdict.words()))
                .orElseGet(() -> untested(item.kind() == BackupItem.Kind.INSTANCE));
    }

    /// Rates a backup by the worst result of its instances.
    public Rating rating(StoredBackup backup) {
        var instances =
                backup.items().stream()
                        .filter(item -> item.kind() == BackupItem.Kind.INSTANCE)
                        .toList();
        var verdicts = instances.stream().flatMap(item -> verdict(backup, item).stream()).toList();
        long failed = verdicts.stream().filter(verdict -> !verdict.hasWorked()).count();
        if (failed > 0) {
            return new Rating(
                    Tone.DANGER, Phrase.of("proof.rating.failed", failed, instances.size()));
        }
        if (verdicts.isEmpty() || unread.isPresent()) {
            return untested(!instances.isEmpty());
        }
        boolean passed = !verdicts.contains(Verdict.STARTED);
        return new Rating(
                passed && verdicts.size() == instances.size() ? Tone.OK : Tone.NEUTRAL,
                Phrase.of(
                        passed ? "proof.rating.passed" : "proof.rating.started",
                        verdicts.size(),
                        instances.size()));
    }

    private Rating untested(boolean testable) {
        var words = Phrase.of(unread.isPresent() ? "proof.rating.unknown" : "proof.rating.none");
        return new Rating(Tone.NEUTRAL, testable ? words : Phrase.verbatim(""));
    }

    /// Returns the [#failures], and a caution if results are [#unread].
    public List<Remark> cautions(StoredBackup backup, List<BackupItem> items) {
        var cautions = new ArrayList<>(failures(backup, items));
        unread.ifPresent(why ->
                cautions.add(new Remark(Tone.CAUTION, Phrase.of("proof.caution.unread"), why)));
        return cautions;
    }

    /// Returns the cautions for those of a backup's archives that have failed their test, each with
    /// the newest backup in which they have passed. Reads the store if there is a failure.
    public List<Remark> failures(StoredBackup backup, List<BackupItem> items) {
        var failed = failed(backup, items);
        return failed.isEmpty()
                ? List.of()
                : describe(backup, failed, newestProven(backup.store()));
    }

    /// Returns those of the [#failures] that point to the archive. An instance that has never run
    /// in a test, or whose check has never ended, may only need its network or an agent.
    public List<Remark> conclusiveFailures(StoredBackup backup, List<BackupItem> items) {
        var failed = new ArrayList<>(failed(backup, items));
        if (failed.isEmpty()) {
            return List.of();
        }
        var proven = newestProven(backup.store());
        failed.removeIf(item ->
                !proven.containsKey(item.identity())
                        && verdict(backup, item).filter(INCONCLUSIVE::contains).isPresent());
        return describe(backup, failed, proven);
    }

    /// Returns the instances whose failed test concerns one of the archives.
    private List<BackupItem> failed(StoredBackup backup, List<BackupItem> items) {
        return backup.items().stream()
                .filter(tested ->
                        verdict(backup, tested).filter(verdict -> !verdict.hasWorked()).isPresent())
                .filter(tested -> items.stream().anyMatch(item -> concerns(backup, tested, item)))
                .toList();
    }

    private List<Remark> describe(
            StoredBackup backup, List<BackupItem> failed, Map<DataIdentity, Phrase> proven) {
        var cautions = new ArrayList<Remark>();
        var labelsByAdvice = new LinkedHashMap<Phrase, List<String>>();
        for (var item : failed) {
            var advice =
                    Phrase.of(
                            "proof.caution.detail",
                            rating(backup, item).words(),
                            proven.getOrDefault(
                                    item.identity(), Phrase.of("proof.caution.noOther")));
            labelsByAdvice.computeIfAbsent(advice, _ -> new ArrayList<>()).add(item.label());
        }
        for (var alike : labelsByAdvice.entrySet()) {
            var headline =
                    Phrase.of("proof.caution", backup.id(), ItemTitles.of(alike.getValue(), NAMED));
            cautions.add(new Remark(Tone.CAUTION, headline, alike.getKey()));
        }
        return cautions;
    }

    /// Names for each instance the newest intact backup in which it has passed its check, or else
    /// has at least started from an archive of one moment.
    private Map<DataIdentity, Phrase> newestProven(BackupStore store) {
        var advice = new HashMap<DataIdentity, Phrase>();
        var intact = store.stream().filter(backup -> backup.problems().isEmpty()).toList();
        for (var wanted : List.of(Verdict.PASSED, Verdict.STARTED)) {
            for (var backup : intact) {
                var words =
                        Phrase.of(
                                "proof.caution.other",
                                backup.id(),
                                new Phrase.FullMoment(backup.startedAt()),
                                wanted.words());
                backup.items().stream()
                        .filter(item -> verdict(backup, item).equals(Optional.of(wanted)))
                        .filter(item -> wanted == Verdict.PASSED || item.capture().isOneMoment())
                        .forEach(item -> advice.putIfAbsent(item.identity(), words));
            }
        }
        return advice;
    }
}
