package dev.pileus.desktop.actions;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;

/// The registry of all actions, in menu order. Each feature adds its own; only registered actions
/// are shown. Confined to the FX thread.
public final class Actions {
    private static final double DISABLED_OPACITY = 0.4;

    private final ObservableList<Action> all = FXCollections.observableArrayList();
    private final ObservableList<Action> view = FXCollections.unmodifiableObservableList(all);

    private Consumer<Phrase> hindered = _ -> {};

    private Supplier<ClusterImage> cluster = ClusterImage::nothing;
    private Consumer<PlanRequest> plans = _ -> {};

    /// Disables every action for which the client lacks the right in this cluster.
    public void checkRightsIn(Supplier<ClusterImage> shown) {
        cluster = shown;
    }

    /// Sets what shows the plan of a request, until `owner` ends.
    public void proposeWith(Consumer<PlanRequest> proposer, Lifetime owner) {
        plans = proposer;
        owner.atEnd(() -> plans = _ -> {});
    }

    /// Shows the plan of a request that needs no action of its own, such as a remedy.
    public void propose(PlanRequest request) {
        plans.accept(request);
    }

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
        var checked =
                action.unless(entity ->
                        action.refusal(entity, cluster.get()).or(() -> action.hindrance(entity)));
        all.add(checked);
        owner.atEnd(() -> all.remove(checked));
    }

    /// Binds a button to an action on [Entity.Console]; hides the button if the action is not
    /// offered at the time of the call.
    public void offer(Button button, String id, Messages messages) {
        var console = new Entity.Console();
        var action =
                all.stream()
                        .filter(one -> one.id().equals(id) && one.offered().test(console))
                        .findFirst();
        Widgets.show(button, action.isPresent());
        showHindrance(button, id, console, messages);
        button.setOnAction(_ -> action.ifPresent(one -> perform(one, console)));
    }

    /// Returns why the client lacks a right, for a drag or an editor, which is no action.
    public Optional<Phrase> refusal(Right right, Subject entity) {
        return right.refusal(entity, cluster.get()).map(Remark::headline);
    }

    /// Returns whether an action is offered for an entity, and not disabled.
    public boolean isEnabled(String id, Subject entity) {
        return all.stream()
                        .anyMatch(action -> action.id().equals(id) && action.offered().test(entity))
                && hindrance(id, entity).isEmpty();
    }

    /// Returns why an action is disabled; empty if it is enabled or not registered.
    public Optional<Phrase> hindrance(String id, Subject entity) {
        return all.stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .flatMap(one -> one.hindrance(entity));
    }

    /// Draws an action's button as disabled while the action is, with the reason as its tooltip. A
    /// control that JavaFX disables would show no tooltip.
    public void showHindrance(Button button, String id, Subject entity, Messages messages) {
        var reason = hindrance(id, entity).map(messages::text);
        if (!reason.equals(Optional.ofNullable(button.getAccessibleHelp()))) {
            button.setAccessibleHelp(reason.orElse(null));
            var usual =
                    (Optional<?>)
                            button.getProperties()
                                    .computeIfAbsent(
                                            Tooltip.class,
                                            _ -> Optional.ofNullable(button.getTooltip()));
            button.setTooltip(reason.map(Tooltip::new).orElse((Tooltip) usual.orElse(null)));
            button.setOpacity(reason.isPresent() ? DISABLED_OPACITY : 1);
        }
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
