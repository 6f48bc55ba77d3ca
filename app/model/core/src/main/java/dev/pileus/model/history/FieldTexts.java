package dev.pileus.model.history;

import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import java.util.Set;

/// Words the keys and values of recorded changes. The fields of an object are translated; the keys
/// of its configuration keep their names, since users type those.
public final class FieldTexts {
    /// The fields that [SubjectValues] records.
    private static final Set<String> FIELDS =
            Set.of(
                    "description",
                    "ephemeral",
                    "failure_domain",
                    "groups",
                    "location",
                    "name",
                    "profiles",
                    "projects",
                    "restricted",
                    "roles",
                    "status",
                    "type",
                    "url");

    private FieldTexts() {}

    public static Phrase key(String key) {
        return FIELDS.contains(key) ? Phrase.of("history.field." + key) : Phrase.verbatim(key);
    }

    /// Returns the value of a key, or "not set" if it is empty.
    public static Phrase value(String key, String value) {
        if (value.isEmpty()) {
            return Phrase.of("history.unset");
        }
        if (!key.equals(SubjectValues.STATUS)) {
            return Phrase.verbatim(value);
        }
        var ofMember = States.ofMember(value);
        return ofMember instanceof Phrase.Verbatim ? States.ofInstance(value) : ofMember;
    }
}
