package dev.pileus.model.edits.internal;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.edits.internal.SharedConfig.Field;
import dev.pileus.model.edits.internal.SharedConfig.Section;
import dev.pileus.model.settings.SecretValues;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The change of one field of a [SharedConfig]. An empty value means that the field is not set.
public record FieldChange(Field field, Map<String, String> before, Map<String, String> after) {
    public FieldChange {
        before = Map.copyOf(before);
        after = Map.copyOf(after);
    }

    boolean is(Section section) {
        return field.section() == section;
    }

    /// Returns whether the field has been given a third value meanwhile.
    boolean conflictsWith(SharedConfig present) {
        return !present.get(field).equals(before) && !present.get(field).equals(after);
    }

    /// Returns the keys of the value that differ.
    List<String> keys() {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .sorted()
                .toList();
    }

    /// Returns one row for each value that differs, with secrets hidden.
    List<PlanSheet.Row> rows(Object step, Messages messages) {
        return keys().stream()
                .map(key -> {
                    var name = key.isEmpty() ? field.name() : field.name() + "." + key;
                    var values =
                            Phrase.of(
                                    "settings.plan.values",
                                    shown(name, before.getOrDefault(key, "")),
                                    shown(name, after.getOrDefault(key, "")));
                    return new PlanSheet.Row(
                            step, name, messages.text(values), "", "", "", Tone.OK);
                })
                .toList();
    }

    private static Phrase shown(String key, String value) {
        return SecretSettings.isSecret(key, value)
                ? Phrase.of("settings.value.secret")
                : SecretValues.shown("", value);
    }
}
