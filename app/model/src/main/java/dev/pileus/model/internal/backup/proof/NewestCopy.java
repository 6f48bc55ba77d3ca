package dev.pileus.model.internal.backup.proof;

import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.internal.backup.worth.ProofResult;
import dev.pileus.model.internal.backup.worth.ProofResult.Tested;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The newest archive of an instance in a folder, with the tests of that instance.
///
/// @param tests the newest first; none of an earlier instance of the same name
public record NewestCopy(StoredBackup backup, BackupItem item, List<ProofResult> tests) {
    /// Collects the copies of a folder, without holding backups that have none.
    public static final class Collector {
        private final Map<Tested, List<ProofResult>> tests;
        private final Map<List<String>, NewestCopy> copies = new LinkedHashMap<>();

        /// Starts a collection.
        ///
        /// @param results from `BackupWorth.results`
        public Collector(List<ProofResult> results) {
            tests = results.stream().collect(Collectors.groupingBy(ProofResult::instance));
        }

        /// Adds a backup that is older than those before it.
        public void add(StoredBackup backup) {
            for (var item : backup.items()) {
                if (item.kind() == BackupItem.Kind.INSTANCE
                        && !backup.manifest().orElseThrow().mayLackFiles(item)) {
                    var instance = Tested.of(backup, item);
                    copies.putIfAbsent(
                            List.of(instance.cluster(), instance.name()),
                            new NewestCopy(backup, item, tests.getOrDefault(instance, List.of())));
                }
            }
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
        if (!last.verdict().isProven()) {
            return tests.stream()
                    .filter(one -> one.verdict().isProven())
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
