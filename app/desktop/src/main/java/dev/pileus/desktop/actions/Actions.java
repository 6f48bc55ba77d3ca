package dev.pileus.desktop.actions;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;

/// The registry of all actions, in menu order. Each feature adds its own; only registered actions
/// are shown. Confined to the FX thread.
public final class Actions {
    private final ObservableList<Action> all = FXCollections.observableArrayList();
    private final ObservableList<Action> view = FXCollections.unmodifiableObservableList(all);

    private Consumer<Phrase> hindered = _ -> {};

    /// Sets the listener that shows the reason when a disabled action is invoked.
    public void whenHindered(Consumer<Phrase> listener) {
        hindered = listener;
    }

    /// Registers an action until `owner` ends.
    ///
    /// @throws IllegalArgumentException if the ID is already registered
    public void add(Action action, Lifetime owner) {
        if (all.stream().anyMatch(other -> other.id().equals(action.id()))) {
            throw new IllegalArgumentException("Two actions are called " + action.id());
        }
        all.add(action);
        owner.atEnd(() -> all.remove(action));
    }

    /// Binds a button to an action on [Entity.Console]; hides the button if the action is not
    /// offered at the time of the call.
    public void offer(Button button, String id) {
        var console = new Entity.Console();
        var action = offeredFor(console).stream().filter(one -> one.id().equals(id)).findFirst();
        Widgets.show(button, action.isPresent());
        button.setOnAction(_ -> action.ifPresent(one -> perform(one, console)));
    }

    /// Runs an action on [Entity.Console] if it is currently offered.
    public void run(String id) {
        run(id, new Entity.Console());
    }

    /// Runs an action if it is currently offered for the entity. For a disabled action, shows the
    /// reason instead.
    public void run(String id, Subject entity) {
        all.stream()
                .filter(one -> one.id().equals(id) && one.offered().test(entity))
                .findFirst()
                .ifPresent(one -> perform(one, entity));
    }

    /// Runs an action, or shows why it is disabled.
    public void perform(Action action, Subject entity) {
        action.hindrance(entity).ifPresentOrElse(hindered, () -> action.run().accept(entity));
    }

    public ObservableList<Action> all() {
        return view;
    }

    /// Returns the actions currently offered for an entity, including disabled ones.
    public List<Action> offeredFor(Subject entity) {
        return all.stream().filter(action -> action.offered().test(entity)).toList();
    }

    /// The window's selected entity: views set and highlight it, the inspector describes it, and
    /// shortcuts act on it.
    public static final class Selection {
        private final ReadOnlyObjectWrapper<Optional<Subject>> entity =
                new ReadOnlyObjectWrapper<>(Optional.empty());

        public ReadOnlyObjectProperty<Optional<Subject>> entity() {
            return entity.getReadOnlyProperty();
        }

        public void select(Subject wanted) {
            entity.set(Optional.of(wanted));
        }

        public void clear() {
            entity.set(Optional.empty());
        }
    }
}
