package dev.pileus.desktop.actions;

import dev.pileus.desktop.Lifetime;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;

/// Every action that exists, in the order of menus. Features add theirs; what is not here is not
/// shown anywhere. For the screen's thread.
public final class Actions {
    private final ObservableList<Action> all = FXCollections.observableArrayList();
    private final ObservableList<Action> view = FXCollections.unmodifiableObservableList(all);

    /// Adds an action, until the end of `owner`.
    ///
    /// @throws IllegalArgumentException when the id is taken
    public void add(Action action, Lifetime owner) {
        if (all.stream().anyMatch(other -> other.id().equals(action.id()))) {
            throw new IllegalArgumentException("Two actions are called " + action.id());
        }
        all.add(action);
        owner.atEnd(() -> all.remove(action));
    }

    /// Lets a button run an action of the console; hides it when that is not offered now.
    public void offer(Button button, String id) {
        var console = new Entity.Console();
        var action = offeredFor(console).stream().filter(one -> one.id().equals(id)).findFirst();
        button.setVisible(action.isPresent());
        button.setManaged(action.isPresent());
        button.setOnAction(_ -> action.ifPresent(one -> one.run().accept(console)));
    }

    /// Runs an action of the console if it is offered now.
    public void run(String id) {
        run(id, new Entity.Console());
    }

    /// Runs an action if it is offered now.
    public void run(String id, Entity entity) {
        all.stream()
                .filter(one -> one.id().equals(id) && one.offered().test(entity))
                .findFirst()
                .ifPresent(one -> one.run().accept(entity));
    }

    public ObservableList<Action> all() {
        return view;
    }

    /// What can be done to an entity now.
    public List<Action> offeredFor(Entity entity) {
        return all.stream().filter(action -> action.offered().test(entity)).toList();
    }

    /// The one entity that the window is about at the moment: views set and show it, the inspector
    /// describes it, keys act on it.
    public static final class Selection {
        private final ReadOnlyObjectWrapper<Optional<Entity>> entity =
                new ReadOnlyObjectWrapper<>(Optional.empty());

        public ReadOnlyObjectProperty<Optional<Entity>> entity() {
            return entity.getReadOnlyProperty();
        }

        public void select(Entity wanted) {
            entity.set(Optional.of(wanted));
        }

        public void clear() {
            entity.set(Optional.empty());
        }
    }
}
