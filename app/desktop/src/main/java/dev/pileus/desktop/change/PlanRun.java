package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Recheck;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.members.ObservedStates;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// One run of a change. Holds its status independently of the dialog, which may close and reopen.
final class PlanRun implements PlannedChange.Progress {
    /// How long a step runs before its progress text gets a clock.
    private static final Duration LONG_STEP = Duration.ofSeconds(10);

    private final PlannedChange change;
    private final Set<Object> doneBefore;
    private volatile boolean stopped;
    private final Map<Object, State> states = new ConcurrentHashMap<>();
    private final ObservedStates observed = new ObservedStates();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile Status latest =
            new Status(Phrase.of("plan.running"), -1, Map.of(), Optional.empty());
    private final ReadOnlyObjectWrapper<Status> status = new ReadOnlyObjectWrapper<>(latest);

    /// Whether the cluster could be read at some time during the run. FX thread only.
    private boolean wasConnected;

    private volatile boolean disconnected;

    /// Whether no progress was reported since the connection was last lost. A request may wait for
    /// its lost answer long after the connection is back.
    private volatile boolean unanswered;

    /// The progress text that [#tick] has last seen, since when, and for how long. FX thread only.
    private Phrase timed = latest.said();

    private Optional<Instant> timedSince = Optional.empty();
    private Duration elapsed = Duration.ZERO;

    /// Creates the progress record for one attempt to run a plan.
    ///
    /// @param doneBefore the rows that an earlier attempt has completed, which are skipped
    PlanRun(PlannedChange change, Set<Object> doneBefore) {
        this.change = change;
        this.doneBefore = Set.copyOf(doneBefore);
    }

    /// A snapshot of the run's progress.
    ///
    /// @param share 0 to 1; negative while unknown
    /// @param states the row states that the change has reported
    /// @param outcome empty while it runs
    record Status(Phrase said, double share, Map<Object, State> states, Optional<Outcome> outcome) {
        Status {
            states = Map.copyOf(states);
        }

        /// Converts the status to a cancellable entry of the activity pane.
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

    /// Returns the change that was made, also if this run only reads its results again.
    PlannedChange original() {
        return Recheck.checkedBy(change).orElse(change);
    }

    /// Returns the status, which is updated on the FX thread only.
    ReadOnlyObjectProperty<Status> status() {
        return status.getReadOnlyProperty();
    }

    /// Updates and returns the state of each plan row as observed in the cluster so far. FX thread
    /// only.
    Map<Object, State> observe(ClusterImage image) {
        return observed.advance(change.states(image));
    }

    /// Notes the state of the connection, so that the status tells of its loss. Ignores the outage
    /// in which a run begins, as a repair does. FX thread only.
    void observeLink(Link link) {
        wasConnected |= link instanceof Link.Connected;
        disconnected = wasConnected && link instanceof Link.Interrupted;
        if (disconnected && !unanswered) {
            unanswered = true;
            schedule();
        }
    }

    /// Advances the clock of the present step. FX thread only.
    void tick(Instant now) {
        var said = latest.said();
        if (timedSince.isEmpty() || !said.equals(timed)) {
            timed = said;
            timedSince = Optional.of(now);
        }
        elapsed = Duration.between(timedSince.orElseThrow(), now);
        if (elapsed.compareTo(LONG_STEP) >= 0) {
            schedule();
        }
    }

    private Phrase withClock(Phrase said) {
        if (!said.equals(timed) || elapsed.compareTo(LONG_STEP) < 0) {
            return said;
        }
        var clock =
                String.format(Locale.ROOT, "%d:%02d", elapsed.toMinutes(), elapsed.toSecondsPart());
        return new Phrase.Joined(" · ", List.of(said, Phrase.verbatim(clock)));
    }

    /// Returns whether this is the latest progress that the change has reported.
    boolean isAt(Phrase progress) {
        return latest.said().equals(progress);
    }

    boolean isRunning() {
        return status.get().outcome().isEmpty();
    }

    @Override
    public void tell(Phrase what, double share) {
        latest = new Status(what, share, Map.of(), Optional.empty());
        unanswered = disconnected;
        schedule();
    }

    @Override
    public void tell(Object row, State state) {
        states.put(row, state);
        schedule();
    }

    /// Queues a status update for the FX thread. At most one is queued at a time, however fast
    /// thousands of steps report.
    private void schedule() {
        if (!scheduled.getAndSet(true)) {
            FxThread.run(this::publish);
        }
    }

    private void publish() {
        scheduled.set(false);
        if (isRunning()) {
            var now = latest;
            var step = withClock(now.said());
            var said = unanswered ? Phrase.of("plan.linkLost", step) : step;
            status.set(new Status(said, now.share(), states, Optional.empty()));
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

    /// Returns the completed rows, which a retry skips.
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
