package dev.pileus.model.backup.worth;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// What speaks for an archive. A newer archive replaces an older one only if it has all its merits.
public enum Merit {
    /// Has passed its check in some test. A later failure may have been that of the test's cluster.
    PASSED,
    /// Has started in some test, without failing a check.
    STARTED,
    /// Shows one moment; see `Capture.isOneMoment`.
    ONE_MOMENT,
    /// Is untested, or has not failed its last test.
    NOT_FAILED,
    /// Is not known to fail its check. This and the next two rank archives that have all failed.
    MAY_PASS,
    MAY_RUN,
    MAY_RESTORE;

    /// Tests an archive with its results, given newest first.
    boolean isOf(BackupItem item, List<ProofResult> results) {
        var standing = ProofResult.standing(results).map(ProofResult::verdict);
        return switch (this) {
            case PASSED -> results.stream().anyMatch(result -> result.verdict() == Verdict.PASSED);
            case STARTED -> results.stream().anyMatch(result -> result.verdict().hasWorked());
            case ONE_MOMENT -> item.capture().isOneMoment();
            case NOT_FAILED -> standing.map(Verdict::hasWorked).orElse(true);
            case MAY_PASS ->
                    ProofResult.lastCheck(results)
                            .map(check -> check.verdict().hasWorked())
                            .orElse(true);
            case MAY_RUN ->
                    standing.filter(Set.of(Verdict.NOT_RUNNING, Verdict.NOT_RESTORED)::contains)
                            .isEmpty();
            case MAY_RESTORE -> standing.filter(Verdict.NOT_RESTORED::equals).isEmpty();
        };
    }

    /// Returns the merits that go without saying beside this one.
    public Set<Merit> implied() {
        return switch (this) {
            case PASSED -> Set.of(STARTED);
            case NOT_FAILED -> Set.of(MAY_PASS, MAY_RUN, MAY_RESTORE);
            case MAY_RUN -> Set.of(MAY_RESTORE);
            case STARTED, ONE_MOMENT, MAY_PASS, MAY_RESTORE -> Set.of();
        };
    }

    /// Returns the clause that follows "the newest copy that".
    public Phrase words() {
        return Phrase.of("retention.merit." + name().toLowerCase(Locale.ROOT));
    }
}
