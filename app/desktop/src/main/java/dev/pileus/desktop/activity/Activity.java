package dev.pileus.desktop.activity;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;

/// The activity pane at the bottom of the window. Callers maintain its lists of running work and
/// past events. Confined to the FX thread.
public final class Activity implements Content {
    private final Shell shell;
    private final ObservableList<OngoingWork> work = FXCollections.observableArrayList();
    private final ObservableList<OngoingWork> plans = FXCollections.observableArrayList();
    private final ObservableList<PastEvent> events = FXCollections.observableArrayList();
    private Consumer<OngoingWork> canceller = _ -> {};

    public Activity(Shell shell) {
        this.shell = shell;
    }

    /// Returns the multi-step plans that this console is running, listed above server operations.
    public ObservableList<OngoingWork> plans() {
        return plans;
    }

    /// Adds a plan, or replaces the one with the same ID.
    public void tell(OngoingWork plan) {
        for (int index = 0; index < plans.size(); index++) {
            if (plans.get(index).id().equals(plan.id())) {
                plans.set(index, plan);
                return;
            }
        }
        plans.add(plan);
    }

    /// Removes the plan with the given ID, if present.
    public void forget(String id) {
        plans.removeIf(plan -> plan.id().equals(id));
    }

    /// Returns the running server operations, in display order.
    public ObservableList<OngoingWork> work() {
        return work;
    }

    /// Returns the past events, newest first.
    public ObservableList<PastEvent> events() {
        return events;
    }

    /// Sets the handler of the cancel buttons.
    public void cancelWith(Consumer<OngoingWork> canceller) {
        this.canceller = canceller;
    }

    void cancel(OngoingWork unwanted) {
        canceller.accept(unwanted);
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        return Screens.ACTIVITY_PANE.open(
                messages, new ActivityController(this, shell, messages, lifetime));
    }

    /// A running server operation or console plan.
    ///
    /// @param id identifies the operation or plan
    /// @param title what is being done, e.g. "Restoring node2"
    /// @param detail the progress, e.g. "5 of 7 instances · web-07 back from node4, 62 MB/s"; may
    ///   be empty
    /// @param share the completed fraction, 0 to 1; empty if unknown
    /// @param left the estimated remaining time
    /// @param mayCancel whether it can be cancelled
    /// @param session whether it lasts until a user ends it, like a terminal, and so has no
    ///   progress
    /// @param subject what a plan changes, or the instance that an operation migrates
    public record OngoingWork(
            String id,
            Phrase title,
            Phrase detail,
            OptionalDouble share,
            Optional<Duration> left,
            boolean mayCancel,
            boolean session,
            Optional<Subject> subject) {
        /// Creates an entry for an operation or plan that completes without the user, unlike a
        /// terminal session.
        public OngoingWork(
                String id,
                Phrase title,
                Phrase detail,
                OptionalDouble share,
                Optional<Duration> left,
                boolean mayCancel) {
            this(id, title, detail, share, left, mayCancel, false, Optional.empty());
        }

        /// Returns a copy with a subject.
        public OngoingWork about(Subject changed) {
            return new OngoingWork(
                    id, title, detail, share, left, mayCancel, session, Optional.of(changed));
        }
    }

    /// An entry of the event history.
    ///
    /// @param id identifies the event
    /// @param what the kind of event as the server calls it, e.g. `instance-started`
    /// @param detail further information, such as the affected entity and the requestor
    /// @param problem shown when the line is clicked
    public record PastEvent(
            String id,
            Instant at,
            Phrase what,
            Phrase detail,
            Tone tone,
            Optional<Problem> problem) {}
}
