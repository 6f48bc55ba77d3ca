package dev.pileus.desktop.views;

import dev.pileus.model.cluster.Subject;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// A table row that keeps its identity when its value changes, which preserves the selection and
/// the scroll position.
final class EntityRow<T> {
    private final Subject entity;
    private final ReadOnlyObjectWrapper<T> value;
    private @Nullable String text;

    EntityRow(Subject entity, T value) {
        this.entity = entity;
        this.value = new ReadOnlyObjectWrapper<>(value);
    }

    Subject entity() {
        return entity;
    }

    ReadOnlyObjectProperty<T> value() {
        return value.getReadOnlyProperty();
    }

    void change(T newest) {
        if (!newest.equals(value.get())) {
            text = null;
            value.set(newest);
        }
    }

    /// Returns the text that filters search, cached for the current value.
    String text(Function<T, String> format) {
        if (text == null) {
            text = format.apply(value.get());
        }
        return text;
    }

    /// Drops the cached text between searches: it takes memory, and "today" in it may become stale.
    void forgetText() {
        text = null;
    }
}
