package dev.pileus.model.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/// A random order of runs, kills, tests, prunes and the user's own deletions. No step of ours may
/// take an instance's last copy, or its newest good one. The store is observed without the code
/// under test.
abstract class LastCopyProperty {
    private static final List<String> INSTANCES = List.of("web", "db", "mail");
    private static final List<Verdict> VERDICTS = List.of(Verdict.values());

    private final Set<Archive> published = new HashSet<>();
    private final Set<Archive> ofOneMoment = new HashSet<>();
    private final Set<Archive> passed = new HashSet<>();
    private final Set<Archive> failed = new HashSet<>();
    private final Set<Archive> failedCheck = new HashSet<>();
    private final Set<Archive> notRunning = new HashSet<>();

    /// The instances that have had a backup, and since then always some archive. After `restic
    /// forget`, that can be the one of a killed run.
    private final Set<String> covered = new HashSet<>();

    /// The archive of an instance in the backup with an ID.
    record Archive(String instance, String id) {}

    abstract BackupStore store();

    /// Returns the archives that a user could still read by hand.
    abstract Set<Archive> archives() throws IOException;

    /// Deletes or damages something, without Pileus.
    abstract void deleteAsUser(Random random) throws IOException;

    /// Begins to prune, and stops at a random point.
    abstract void killPrune(Retention retention, Random random) throws IOException;

    final void check(long seed, int steps, Path configuration) throws IOException {
        var random = new Random(seed);
        var scenario = new StoreScenario(this::store, configuration);
        store().create();
        var before = archives();
        int removed = 0;
        for (int step = 0; step < steps; step++) {
            if (random.nextInt(8) == 0) {
                deleteAsUser(random);
                before = archives();
                covered.retainAll(before.stream().map(Archive::instance).toList());
            }
            takeStep(scenario, random);
            var after = archives();
            assertNothingLost(before, after, "seed %d, step %d".formatted(seed, step));
            removed += after.containsAll(before) ? 0 : 1;
            before = after;
        }
        assertThat(removed).as("steps that have deleted something").isPositive();
    }

    private void takeStep(StoreScenario scenario, Random random) throws IOException {
        var shuffled = new ArrayList<>(INSTANCES);
        Collections.shuffle(shuffled, random);
        var instances = shuffled.subList(0, random.nextInt(1, 3)).toArray(String[]::new);
        switch (random.nextInt(15)) {
            case 0, 1 ->
                    ofOneMoment.addAll(record(scenario.backUp(Capture.Method.PAUSED, instances)));
            case 2, 3 -> record(scenario.backUp(Capture.Method.RUNNING, instances));
            case 4, 5 -> scenario.unfinishedRun(instances);
            case 6 -> scenario.unfinishedRun(instances).close();
            case 7, 8, 9, 10, 11 -> test(scenario, random);
            case 12 -> killPrune(scenario.keeping(1), random);
            default -> scenario.prune(random.nextInt(1, 3));
        }
    }

    private List<Archive> record(StoredBackup backup) {
        var archives =
                backup.items().stream().map(item -> new Archive(item.name(), backup.id())).toList();
        archives.stream()
                .filter(published::add)
                .forEach(archive -> covered.add(archive.instance()));
        return archives;
    }

    private void test(StoreScenario scenario, Random random) {
        var usable = store().stream().filter(backup -> backup.problems().isEmpty()).toList();
        if (usable.isEmpty()) {
            return;
        }
        var backup = usable.get(random.nextInt(usable.size()));
        for (var archive : record(backup)) {
            var verdict = VERDICTS.get(random.nextInt(VERDICTS.size()));
            scenario.test(backup, archive.instance(), verdict);
            remember(archive, verdict);
        }
    }

    private void remember(Archive archive, Verdict verdict) {
        notRunning.remove(archive);
        switch (verdict) {
            case PASSED -> {
                passed.add(archive);
                failedCheck.remove(archive);
            }
            case CHECK_FAILED -> failedCheck.add(archive);
            case NOT_RESTORED, NOT_RUNNING -> notRunning.add(archive);
            case STARTED, CHECK_UNFINISHED -> {}
        }
        failed.remove(archive);
        if (!verdict.hasWorked() || failedCheck.contains(archive)) {
            failed.add(archive);
        }
    }

    private void assertNothingLost(Set<Archive> before, Set<Archive> after, String where) {
        assertThat(covered).as(where).isSubsetOf(after.stream().map(Archive::instance).toList());
        var kinds =
                List.of(
                        published,
                        ofOneMoment,
                        passed,
                        without(failed),
                        without(failedCheck),
                        without(notRunning));
        for (var instance : INSTANCES) {
            for (var good : kinds) {
                assertThat(newest(instance, after, good))
                        .as("%s: %s", where, instance)
                        .isGreaterThanOrEqualTo(newest(instance, before, good));
            }
        }
    }

    private Set<Archive> without(Set<Archive> bad) {
        var others = new HashSet<>(published);
        others.removeAll(bad);
        return others;
    }

    /// Returns the ID of the newest good archive of an instance; empty if there is none.
    private static String newest(String instance, Set<Archive> present, Set<Archive> good) {
        return present.stream()
                .filter(archive -> archive.instance().equals(instance) && good.contains(archive))
                .map(Archive::id)
                .max(Comparator.naturalOrder())
                .orElse("");
    }
}
