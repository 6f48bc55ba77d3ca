package dev.pileus.model.retention.internal;

import dev.pileus.model.backup.internal.BackupManifest;
import dev.pileus.model.backup.internal.StoredBackup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// What retention does with one backup.
///
/// @param reasons why it is kept; empty if it is deleted
/// @param damaged whether this decision has found one of its archives damaged
public record RetentionDecision(StoredBackup backup, List<Phrase> reasons, boolean damaged) {
    static final String LAST_COPY = "retention.lastCopy";

    public RetentionDecision {
        reasons = List.copyOf(reasons);
    }

    /// Lists the first few backups that are deleted.
    public static Phrase deleted(List<RetentionDecision> all) {
        return Phrase.firstOf(
                all.stream().filter(one -> !one.isKept()).map(RetentionDecision::name).toList(),
                5,
                ", ");
    }

    /// Says how much room the backups take that only a last copy keeps, since they never expire.
    static Optional<Remark> lastCopies(List<RetentionDecision> all) {
        var sizes =
                all.stream()
                        .filter(one ->
                                one.isKept()
                                        && one.reasons.getFirst() instanceof Phrase.Keyed why
                                        && why.key().equals(LAST_COPY))
                        .flatMap(one -> one.backup.manifest().stream())
                        .mapToLong(BackupManifest::bytes)
                        .summaryStatistics();
        return sizes.getCount() == 0
                ? Optional.empty()
                : Optional.of(
                        Remark.neutral(
                                "retention.lastCopies",
                                sizes.getCount(),
                                new Phrase.Bytes(sizes.getSum())));
    }

    public Phrase scope() {
        return backup.manifest().map(one -> one.scope().words()).orElse(Phrase.verbatim(""));
    }

    public boolean isKept() {
        return !reasons.isEmpty();
    }

    public Phrase action() {
        return Phrase.of(isKept() ? "retention.keep" : "retention.delete");
    }

    public Phrase why() {
        return new Phrase.Joined(", ", reasons);
    }

    /// Returns the backup's ID, with the suffix of an incomplete one.
    public String name() {
        return backup.id() + (backup.state() == StoredBackup.State.INCOMPLETE ? "-incomplete" : "");
    }
}
