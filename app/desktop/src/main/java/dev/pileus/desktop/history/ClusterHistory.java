package dev.pileus.desktop.history;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.history.ClusterRecording;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.HistoryRecorder.State;
import dev.pileus.model.history.HistoryRecorder.Status;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.HistoryTrack;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.LongProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleLongProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// Gives the window access to the open cluster's recorded history, and reports each recorder fault
/// once. FX thread only.
public final class ClusterHistory {
    private final Shell shell;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final List<Supplier<HistoryTrack>> tracks = new ArrayList<>();
    private final ObjectProperty<Optional<HistoryStore>> store =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(
                    new State(Status.WAITING, Optional.empty(), Optional.empty()));
    private final LongProperty revision = new SimpleLongProperty();
    private Optional<HistoryRecorder> recorder = Optional.empty();
    private Optional<Consumer<Instant>> map = Optional.empty();
    private Optional<WindowNotice> faultNotice = Optional.empty();
    private Optional<HistoryFault.Kind> told = Optional.empty();

    /// Creates the history of a connection, without starting to record.
    ///
    /// @param lifetime the lifetime of the connection
    public ClusterHistory(Shell shell, Tasks tasks, Lifetime lifetime) {
        this.shell = shell;
        this.tasks = tasks;
        this.lifetime = lifetime;
        lifetime.atEnd(() -> faultNotice.ifPresent(shell.notices()::remove));
    }

    /// Registers a feature that records its own tables in the history file; call it before the
    /// cluster is loaded.
    ///
    /// @param track called once, in the background
    public void addTrack(Supplier<HistoryTrack> track) {
        tracks.add(track);
    }

    /// Sets the callback that shows the cluster map as it was at a past time. Without it, history
    /// entries have no link to the map.
    public void showMomentsWith(Consumer<Instant> show) {
        map = Optional.of(show);
    }

    /// Returns the history store; empty until the cluster has been loaded or found to be down, and
    /// if this console run records no history.
    public ObservableValue<Optional<HistoryStore>> store() {
        return store;
    }

    /// Returns a counter that increases whenever the history file changes, including by the
    /// recorder's heartbeats.
    public ObservableValue<Number> revision() {
        return revision;
    }

    public ObservableValue<State> state() {
        return state;
    }

    /// Starts recording the history in the background once the cluster has been loaded completely.
    public void startWhenRead(ClusterRecording recording, ObservableValue<ClusterImage> images) {
        lifetime.atEnd(() -> inBackground("end the history", recording::close));
        var waiting = lifetime.child();
        waiting.follow(
                images,
                image -> {
                    if (ClusterRecording.canStart(image)) {
                        waiting.close();
                        var all = List.copyOf(tracks);
                        tasks.<Optional<HistoryRecorder>>start(
                                "start the history",
                                lifetime,
                                () -> recording.start(all),
                                started -> started.ifPresent(this::follow),
                                this::report);
                    }
                });
    }

    /// Publishes a history recorder's store, state and changes to the window, until the connection
    /// ends.
    public void follow(HistoryRecorder running) {
        recorder = Optional.of(running);
        var queued = new AtomicBoolean();
        var changes =
                running.subscribe(() -> {
                    if (!queued.getAndSet(true)) {
                        FxThread.later(() -> {
                            queued.set(false);
                            changed(running.state());
                        });
                    }
                });
        lifetime.atEnd(changes::close);
        store.set(Optional.of(running.store()));
        changed(running.state());
    }

    /// Shows what was recorded earlier, until a recorder has started.
    public void showEarlier(HistoryStore earlier) {
        if (store.get().isEmpty()) {
            store.set(Optional.of(earlier));
            revision.set(revision.get() + 1);
        }
    }

    /// A query on the history store.
    @FunctionalInterface
    public interface Read<T> {
        T from(HistoryStore store) throws HistoryFault;
    }

    /// Returns a function that runs queries on the history store in the background, one at a time.
    /// Queries are ignored until the store exists.
    public <T> Consumer<Read<T>> reader(
            Lifetime owner, Consumer<T> found, Consumer<Phrase> failed) {
        var latest =
                new LatestTask<Supplier<Runnable>, Runnable>(
                        tasks,
                        "read the history",
                        owner,
                        Supplier::get,
                        Runnable::run,
                        failure -> failed.accept(words(failure)));
        return read ->
                store.get()
                        .ifPresent(present ->
                                latest.take(() -> {
                                    try {
                                        T result = read.from(present);
                                        return () -> found.accept(result);
                                    } catch (HistoryFault fault) {
                                        return () -> failed.accept(fault.text());
                                    }
                                }));
    }

    Shell shell() {
        return shell;
    }

    Tasks tasks() {
        return tasks;
    }

    Optional<HistoryRecorder> recorder() {
        return recorder;
    }

    Optional<Consumer<Instant>> map() {
        return map;
    }

    /// Runs a background task on the history file that continues even if the connection ends.
    void inBackground(String name, Tasks.Work work) {
        tasks.start(name, new Lifetime(), work, this::report);
    }

    void report(Throwable failure) {
        shell.tell(Tone.DANGER, words(failure));
    }

    private static Phrase words(Throwable failure) {
        return failure instanceof HistoryFault fault ? fault.text() : ErrorTexts.of(failure);
    }

    private void changed(State now) {
        if (lifetime.hasEnded()) {
            return;
        }
        var before = state.get();
        state.set(now);
        now.setAside()
                .filter(_ -> !now.setAside().equals(before.setAside()))
                .map(copy -> Phrase.of("history.setAside", copy.toString()))
                .ifPresent(text -> shell.tell(Tone.CAUTION, text));
        var kind = now.fault().map(HistoryFault::kind);
        if (!kind.equals(told)) {
            told = kind;
            faultNotice.ifPresent(shell.notices()::remove);
            faultNotice = now.fault().map(fault -> WindowNotice.of(Tone.CAUTION, fault.text()));
            faultNotice.ifPresent(shell.notices()::add);
        }
        revision.set(revision.get() + 1);
    }
}
