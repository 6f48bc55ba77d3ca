package dev.pileus.desktop.backup;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.layout.HBox;

/// The four numbers of a retention policy.
final class RetentionInputs {
    private static final RetentionPolicy SUGGESTED = new RetentionPolicy(0, 7, 4, 6);
    private static final List<String> RULES = List.of("last", "daily", "weekly", "monthly");

    private final List<StringProperty> counts;

    RetentionInputs(Optional<BackupSetup> setup) {
        var policy = setup.map(BackupSetup::retention).orElse(SUGGESTED);
        counts =
                Stream.of(policy.last(), policy.daily(), policy.weekly(), policy.monthly())
                        .<StringProperty>map(count ->
                                new SimpleStringProperty(count == 0 ? "" : count.toString()))
                        .toList();
    }

    List<StringProperty> inputs() {
        return counts;
    }

    /// Returns the policy; empty while a field holds no valid number.
    Optional<RetentionPolicy> policy() {
        try {
            int[] typed =
                    counts.stream()
                            .map(count -> count.get().strip())
                            .mapToInt(text -> text.isEmpty() ? 0 : Integer.parseInt(text))
                            .toArray();
            return Optional.of(new RetentionPolicy(typed[0], typed[1], typed[2], typed[3]));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    void addTo(Form form) {
        var row = new HBox(12);
        for (int index = 0; index < RULES.size(); index++) {
            var rule = RULES.get(index);
            row.getChildren()
                    .add(
                            form.part()
                                    .section(Phrase.of("backups.keep." + rule))
                                    .text(
                                            "backup-keep-" + rule,
                                            counts.get(index),
                                            Phrase.verbatim(""))
                                    .node());
        }
        form.block(
                form.part()
                        .add(row)
                        .note(this::note, counts.toArray(StringProperty[]::new))
                        .node());
    }

    private Note note() {
        return policy().map(policy ->
                        Note.neutral(policy.keepsAll() ? "backups.keep.all" : "backups.keep.note"))
                .orElseGet(() -> Note.danger("backups.keep.invalid"));
    }
}
