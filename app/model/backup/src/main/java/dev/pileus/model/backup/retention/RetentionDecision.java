package dev.pileus.model.backup.retention;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What retention does with one backup.
///
/// @param reasons why it is kept; empty if it is deleted
/// @param remaining the archives that stay
/// @param damaged whether this decision has found one of its archives damaged
public record RetentionDecision(
        StoredBackup backup, List<Phrase> reasons, List<BackupItem> remaining, boolean damaged) {
    static final String LAST_COPY = "retention.lastCopy";

    public RetentionDecision {
        reasons = List.copyOf(reasons);
        remaining = List.copyOf(remaining);
    }

    /// Lists the first few backups that are deleted.
    public static Phrase deleted(List<RetentionDecision> all) {
        return Phrase.firstOf(
                all.stream().filter(one -> !one.isKept()).map(RetentionDecision::name).toList(),
                5,
                ", ");
    }

    public static List<Effect> effects(List<RetentionDecision> all) {
        return all.stream()
                .filter(RetentionDecision::removes)
                .map(RetentionDecision::loss)
                .toList();
    }

    private Effect loss() {
        var statement = isThinned() ? "retention.effect.thinned" : "effect.deleted";
        return Effect.of(
                        Effect.Kind.DATA_LOST,
                        Affected.Type.EXPIRED_BACKUP.named(name()),
                        statement)
                .because(Phrase.of("retention.effect.reason"));
    }

    /// Lists each backup that loses archives, with those that stay.
    public static List<String> removals(List<RetentionDecision> all) {
        return all.stream()
                .filter(RetentionDecision::removes)
                .map(one -> one.name() + " " + new TreeSet<>(one.remainingFiles()))
                .toList();
    }

    /// Says how much room the backups take that only a last copy keeps, since they never expire.
    static Optional<Remark> lastCopies(List<RetentionDecision> all) {
        var sizes =
                all.stream()
                        .filter(one ->
                                one.isKept()
                                        && one.reasons.stream()
                                                .allMatch(RetentionDecision::isLastCopy))
                        .mapToLong(one -> one.remaining.stream().mapToLong(BackupItem::bytes).sum())
                        .summaryStatistics();
        return sizes.getCount() == 0
                ? Optional.empty()
                : Optional.of(
                        Remark.neutral(
                                "retention.lastCopies",
                                sizes.getCount(),
                                new Phrase.Bytes(sizes.getSum())));
    }

    private static boolean isLastCopy(Phrase reason) {
        return reason instanceof Phrase.Keyed keyed && keyed.key().equals(LAST_COPY);
    }

    public Phrase scope() {
        return backup.manifest().map(one -> one.scope().words()).orElse(Phrase.verbatim(""));
    }

    public boolean isKept() {
        return !reasons.isEmpty();
    }

    /// Returns whether only some of the backup's archives stay.
    public boolean isThinned() {
        return isKept() && remaining.size() < backup.items().size();
    }

    /// Returns whether any archive is deleted.
    public boolean removes() {
        return !isKept() || isThinned();
    }

    Set<String> remainingFiles() {
        return remaining.stream().map(BackupItem::file).collect(Collectors.toSet());
    }

    public Phrase action() {
        if (isThinned()) {
            return Phrase.of("retention.thin");
        }
        return Phrase.of(isKept() ? "retention.keep" : "retention.delete");
    }

    public Phrase why() {
        return new Phrase.Joined(", ", reasons);
    }

    /// Returns the backup's ID, with the suffix of an incomplete or thinned one.
    public String name() {
        return switch (backup.state()) {
            case INCOMPLETE -> backup.id() + "-incomplete";
            case THINNED -> backup.name();
            default -> backup.id();
        };
    }
}
