package dev.pileus.model.resources;

import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.resources.SharedConfig.Section;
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

    public boolean is(Section section) {
        return field.section() == section;
    }

    public FieldChange reversed() {
        return new FieldChange(field, /* before= */ after, /* after= */ before);
    }

    /// Returns whether the field has been given a third value meanwhile.
    public boolean conflictsWith(SharedConfig present) {
        return !present.get(field).equals(before) && !present.get(field).equals(after);
    }

    /// Returns the keys of the value that differ.
    public List<String> keys() {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .sorted()
                .toList();
    }
}
