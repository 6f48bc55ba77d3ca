package dev.pileus.model.backup.proof;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Tested;
import dev.pileus.model.connections.KnownClusters;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The newest archive of an instance in a folder, with the tests of that instance.
///
/// @param tests the newest first; none of an earlier instance of the same name
/// @param missedSince whether a newer backup should have saved the instance, and has not
public record NewestCopy(
        StoredBackup backup, BackupItem item, List<ProofResult> tests, boolean missedSince) {
    /// Collects the copies of a folder, without holding backups that have none.
    public static final class Collector {
        private final KnownClusters known;
        private final Map<Tested, List<ProofResult>> tests;
        private final Map<List<String>, NewestCopy> copies = new LinkedHashMap<>();
        private final Set<List<String>> missed = new HashSet<>();

        /// Starts a collection.
        ///
        /// @param results from `BackupWorth.results`
        public Collector(List<ProofResult> results, KnownClusters known) {
            this.known = known;
            tests =
                    results.stream()
                            .collect(
                                    Collectors.groupingBy(
                                            result -> acrossCertificates(result.instance())));
        }

        private Tested acrossCertificates(Tested instance) {
            return new Tested(
                    known.groupOf(instance.cluster()), instance.name(), instance.origin());
        }

        /// Adds a backup that is older than those before it.
        public void add(StoredBackup backup) {
            for (var item : backup.items()) {
                if (item.kind() == BackupItem.Kind.INSTANCE
                        && !backup.manifest().orElseThrow().mayLackFiles(item)) {
                    var instance = acrossCertificates(Tested.of(backup, item));
                    var name = List.of(instance.cluster(), instance.name());
                    copies.putIfAbsent(
                            name,
                            new NewestCopy(
                                    backup,
                                    item,
                                    tests.getOrDefault(instance, List.of()),
                                    missed.contains(name)));
                }
            }
            backup.manifest().ifPresent(this::addOmissions);
        }

        private void addOmissions(BackupManifest manifest) {
            manifest.omissions().stream()
                    .filter(omission -> omission.reason().isFault())
                    .filter(omission -> omission.reason() != BackupOmission.Reason.THINNED)
                    .forEach(omission ->
                            missed.add(
                                    List.of(
                                            known.groupOf(manifest.cluster().certificate()),
                                            omission.subject())));
        }

        /// Returns the copies, those that failed their test first.
        public List<NewestCopy> copies() {
            return copies.values().stream()
                    .sorted(
                            Comparator.comparing((NewestCopy one) -> one.testTone() != Tone.DANGER)
                                    .thenComparing(one -> one.item().label()))
                    .toList();
        }
    }

    public Tone testTone() {
        return tests.isEmpty() ? Tone.NEUTRAL : shownTest().verdict().tone();
    }

    /// Returns the last test of this copy, or else that of any other.
    private ProofResult shownTest() {
        var own =
                tests.stream().filter(test -> test.backupAt().equals(backup.startedAt())).toList();
        return ProofResult.standing(own).orElseGet(tests::getFirst);
    }

    /// Describes the last test. Names its backup if that is another one, or after a failure when
    /// the instance was last proven.
    public Phrase lastTest() {
        if (tests.isEmpty()) {
            return Phrase.of("proof.never");
        }
        var last = shownTest();
        var text = Phrase.of("proof.last", new Phrase.Day(last.testedAt()), last.verdict().words());
        if (!last.verdict().hasWorked()) {
            return tests.stream()
                    .filter(one -> one.verdict() == ProofResult.Verdict.PASSED)
                    .findFirst()
                    .map(one ->
                            Phrase.of("proof.last.proven", text, new Phrase.Day(one.testedAt())))
                    .orElse(text);
        }
        return last.backupAt().equals(backup.startedAt())
                ? text
                : Phrase.of("proof.last.other", text);
    }
}
