package dev.pileus.desktop.plan;

import dev.pileus.desktop.FxThread;
import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.plan.PlanSheet.State;
import dev.pileus.desktop.plan.PlannedChange.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// A change that runs or has run, for dialogs that come and go meanwhile.
final class PlanRun implements PlannedChange.Progress {
    private final PlannedChange change;
    private final Set<Object> doneBefore;
    private volatile boolean stopped;
    private final Map<Object, State> states = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile Status latest =
            new Status(Phrase.of("plan.running"), -1, Map.of(), Optional.empty());
    private final ReadOnlyObjectWrapper<Status> status = new ReadOnlyObjectWrapper<>(latest);

    /// @param doneBefore rows that are left out
    PlanRun(PlannedChange change, Set<Object> doneBefore) {
        this.change = change;
        this.doneBefore = Set.copyOf(doneBefore);
    }

    /// How it stands.
    ///
    /// @param share 0 to 1; negative while unknown
    /// @param states of rows, as far as the change itself tells them
    /// @param outcome empty while it runs
    record Status(Phrase said, double share, Map<Object, State> states, Optional<Outcome> outcome) {
        Status {
            states = Map.copyOf(states);
        }

        /// As the activity pane shows it; it can be stopped there.
        OngoingWork work(String id, Phrase title) {
            return new OngoingWork(
                    id,
                    title,
                    said,
                    share < 0 ? OptionalDouble.empty() : OptionalDouble.of(share),
                    Optional.empty(),
                    true);
        }
    }

    PlannedChange change() {
        return change;
    }

    /// Changes on the FX thread only.
    ReadOnlyObjectProperty<Status> status() {
        return status.getReadOnlyProperty();
    }

    boolean isRunning() {
        return status.get().outcome().isEmpty();
    }

    @Override
    public void tell(Phrase what, double share) {
        latest = new Status(what, share, Map.of(), Optional.empty());
        schedule();
    }

    @Override
    public void tell(Object row, State state) {
        states.put(row, state);
        schedule();
    }

    /// At most one update waits for the FX thread, however fast thousands of steps report.
    private void schedule() {
        if (!scheduled.getAndSet(true)) {
            FxThread.run(this::publish);
        }
    }

    private void publish() {
        scheduled.set(false);
        if (isRunning()) {
            var now = latest;
            status.set(new Status(now.said(), now.share(), states, Optional.empty()));
        }
    }

    @Override
    public boolean isDone(Object row) {
        return doneBefore.contains(row);
    }

    void stop() {
        stopped = true;
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }

    /// What need not be done again.
    Set<Object> done() {
        return status.get().states().entrySet().stream()
                .filter(row -> row.getValue().equals(State.DONE))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    void end(Outcome outcome) {
        var now = status.get();
        status.set(new Status(now.said(), 1, outcome.states(), Optional.of(outcome)));
    }
}
