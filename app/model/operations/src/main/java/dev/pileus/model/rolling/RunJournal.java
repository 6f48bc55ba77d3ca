package dev.pileus.model.rolling;

import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the state of a run, saves it and tells the subscribers. Thread-safe.
final class RunJournal {
    private static final Logger LOG = LoggerFactory.getLogger(RunJournal.class);

    private final Consumer<RunState> disk;
    private final List<Consumer<RunState>> subscribers = new CopyOnWriteArrayList<>();

    /// The lock that orders notifications. It is separate from the lock for saving, so that
    /// subscribing never waits for the disk.
    private final Object delivery = new Object();

    private volatile Optional<RunState> current = Optional.empty();

    RunJournal(Consumer<RunState> disk) {
        this.disk = disk;
    }

    /// Thrown when the run's state could not be saved; the action recorded in that state must then
    /// not be started.
    static final class UnsavedException extends RefusedException {
        private static final long serialVersionUID = 1L;

        UnsavedException(List<Remark> remarks) {
            super(remarks);
        }
    }

    Optional<RunState> current() {
        return current;
    }

    Subscription subscribe(Consumer<RunState> subscriber) {
        synchronized (delivery) {
            subscribers.add(subscriber);
            current.ifPresent(subscriber);
        }
        return () -> subscribers.remove(subscriber);
    }

    /// Replaces the state without saving it.
    synchronized void reset(Optional<RunState> state) {
        synchronized (delivery) {
            if (!state.equals(current)) {
                current = state;
                state.ifPresent(this::tell);
            }
        }
    }

    /// Saves a state, and only then makes it the current one.
    synchronized void begin(RunState state) {
        requireNotCancelled();
        try {
            disk.accept(state);
        } catch (RefusedException failed) {
            requireNotCancelled();
            throw new UnsavedException(failed.remarks());
        }
        reset(Optional.of(state));
    }

    synchronized void save(Consumer<RunDraft> change) {
        begin(current.orElseThrow().edit(change));
    }

    /// Publishes a change without saving it, for display-only data that a resumed run does not
    /// need.
    synchronized void show(Consumer<RunDraft> change) {
        requireNotCancelled();
        reset(current.map(state -> state.edit(change)));
    }

    /// Throws if the thread is interrupted, so that requests that failed because of the interrupt
    /// are not recorded as cluster failures.
    private static void requireNotCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw RunContext.cancelled();
        }
    }

    private void tell(RunState state) {
        for (var subscriber : subscribers) {
            try {
                subscriber.accept(state);
            } catch (RuntimeException failure) {
                LOG.error("A subscriber of a rolling maintenance failed", failure);
            }
        }
    }
}
