package dev.pileus.model.retention.internal;

import dev.pileus.model.backup.internal.StoredBackup;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// What retention does with one backup.
///
/// @param reasons why it is kept; empty if it is deleted
/// @param damaged whether this decision has found one of its archives damaged
public record RetentionDecision(StoredBackup backup, List<Phrase> reasons, boolean damaged) {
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
