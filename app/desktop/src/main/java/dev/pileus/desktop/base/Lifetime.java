package dev.pileus.desktop.base;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.property.Property;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The scope of a part of the window. Closing it releases the listeners and tasks registered with
/// it, newest first, so that none outlives that part. Thread-safe.
public final class Lifetime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lifetime.class);

    private final Deque<Runnable> releases = new ArrayDeque<>();
    private boolean ended;

    /// Runs `release` when this lifetime ends; immediately if it has already ended.
    public void atEnd(Runnable release) {
        synchronized (this) {
            if (!ended) {
                releases.push(release);
                return;
            }
        }
        release.run();
    }

    /// Unregisters a release action without running it.
    void forget(Runnable release) {
        synchronized (this) {
            releases.remove(release);
        }
    }

    /// Returns a nested lifetime, which ends with this one unless it is closed earlier.
    public Lifetime child() {
        var child = new Lifetime();
        Runnable end = child::close;
        atEnd(end);
        child.atEnd(() -> forget(end));
        return child;
    }

    public synchronized boolean hasEnded() {
        return ended;
    }

    /// Calls the listener with the current value, and on each change until this lifetime ends.
    public <T> void follow(ObservableValue<T> value, Consumer<? super T> listener) {
        ChangeListener<T> change = (_, _, now) -> listener.accept(now);
        value.addListener(change);
        atEnd(() -> value.removeListener(change));
        listener.accept(value.getValue());
    }

    /// Runs the listener now, and after each change of the list until this lifetime ends.
    public <T> void follow(ObservableList<T> list, Runnable listener) {
        InvalidationListener change = _ -> listener.run();
        list.addListener(change);
        atEnd(() -> list.removeListener(change));
        listener.run();
    }

    /// Binds a control's property to a value in both directions until this lifetime ends.
    public <T> void bind(Property<T> control, Property<T> value) {
        control.bindBidirectional(value);
        atEnd(() -> control.unbindBidirectional(value));
    }

    @Override
    public void close() {
        Runnable release;
        while ((release = next()) != null) {
            try {
                release.run();
            } catch (RuntimeException failed) {
                LOG.error("A part of the window did not let go of something", failed);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        ended = true;
        return releases.poll();
    }
}
