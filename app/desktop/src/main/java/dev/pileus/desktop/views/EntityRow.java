package dev.pileus.desktop.views;

import dev.pileus.desktop.actions.Entity;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// A row that stays while its value changes: selection and scrolling hang on it.
final class EntityRow<T> {
    private final Entity entity;
    private final ReadOnlyObjectWrapper<T> value;
    private @Nullable String text;

    EntityRow(Entity entity, T value) {
        this.entity = entity;
        this.value = new ReadOnlyObjectWrapper<>(value);
    }

    Entity entity() {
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

    /// What filters search, computed once for each value.
    String text(Function<T, String> format) {
        if (text == null) {
            text = format.apply(value.get());
        }
        return text;
    }

    /// Between two searches: it takes memory, and may name a day as today.
    void forgetText() {
        text = null;
    }
}
