package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// Mirrors the state of the cluster's rolling run on the FX thread, and calls its runner in the
/// background. The state comes from the runner alone, so it stays visible while the API is down.
final class RollingSession {
    final ObjectProperty<Optional<RunState>> run = new SimpleObjectProperty<>(Optional.empty());

    /// The marker in the cluster that announces a rolling run in progress; it may belong to this
    /// console's run or to another.
    final ObjectProperty<Optional<RunMarker>> marker = new SimpleObjectProperty<>(Optional.empty());

    /// The reasons why the saved rolling run could not be read or the user's last request was
    /// refused.
    final ObjectProperty<List<Remark>> problems = new SimpleObjectProperty<>(List.of());

    /// Whether the first attempt to read the saved run has finished.
    final BooleanProperty loaded = new SimpleBooleanProperty();

    /// Whether a request of the user is under way.
    final BooleanProperty busy = new SimpleBooleanProperty();

    /// The input of the last wizard, until it starts a run.
    Optional<RollingWorkflow.Draft> draft = Optional.empty();

    private final RollingContext context;
    private final Supplier<RollingControl> factory;
    private final AtomicBoolean refreshQueued = new AtomicBoolean();
    private Optional<WindowNotice> pause = Optional.empty();
    private volatile @Nullable RollingControl control;
    private volatile boolean closed;
    private boolean opened;
    private boolean loading;
    private boolean loadAgain;

    RollingSession(RollingContext context, Supplier<RollingControl> factory) {
        this.context = context;
        this.factory = factory;
        context.lifetime().follow(context.image(), this::see);
    }

    /// Loads the saved run once the cluster has been read or is known to be unreachable, and again
    /// whenever the cluster's run marker changes.
    private void see(ClusterImage image) {
        if (!image.pending().isEmpty() && !(image.link() instanceof Link.Interrupted)) {
            return;
        }
        var now = RunMarker.in(image);
        if (!opened || !now.equals(marker.get())) {
            marker.set(now);
            load();
        }
    }

    /// Reads the saved run again. The first time, resumes it if it was interrupted recently.
    void load() {
        if (loading) {
            loadAgain = true;
            return;
        }
        boolean first = !opened;
        opened = true;
        loading = true;
        call(
                RollingControl::load,
                found -> {
                    endLoading();
                    if (first) {
                        found.filter(saved -> !saved.hasEnded())
                                .ifPresent(this::resumeOrAnnounceSavedRun);
                    }
                },
                refusals -> {
                    endLoading();
                    if (!refusals.equals(problems.get())) {
                        report(refusals);
                    }
                });
    }

    private void endLoading() {
        loading = false;
        loaded.set(true);
        if (loadAgain) {
            loadAgain = false;
            load();
        }
    }

    private void resumeOrAnnounceSavedRun(RunState saved) {
        if (saved.status() == Status.ELSEWHERE) {
            tell(Tone.ACCENT, Phrase.of("rolling.elsewhere"));
        } else if (saved.status() == Status.INTERRUPTED && context.readOnly().getAsBoolean()) {
            tell(Tone.CAUTION, Phrase.of("rolling.found.readOnly"));
        } else if (saved.status() == Status.INTERRUPTED) {
            context.shell().views().show(View.Place.ROLLING);
            if (saved.isRecent(context.shell().messages().get().moments().now())) {
                request(
                        RollingControl::attach,
                        () -> tell(Tone.OK, Phrase.of("rolling.found", saved.startedAt())));
            } else {
                tell(Tone.CAUTION, Phrase.of("rolling.found.old", saved.lastStepAt()));
            }
        }
    }

    /// Returns the navigation badge with the number of members still to be processed; no badge once
    /// the run has ended.
    ObservableValue<CountBadge> badge() {
        return run.map(now ->
                now.filter(one -> !one.hasEnded())
                        .map(RollingSession::badge)
                        .orElse(CountBadge.NONE));
    }

    private static CountBadge badge(RunState run) {
        boolean goesOn = run.status() == Status.RUNNING || run.status() == Status.ELSEWHERE;
        return new CountBadge(
                (long) run.members().size() - run.completed(), goesOn ? Tone.ACCENT : Tone.CAUTION);
    }

    /// Returns whether this console is executing a rolling run, even a paused one.
    boolean isDriving() {
        return run.get().filter(RollingSession::isDriven).isPresent();
    }

    static boolean isDriven(RunState run) {
        return run.status() == Status.RUNNING || run.status() == Status.PAUSED;
    }

    /// Returns the cluster's run marker if it belongs to a rolling run that is not saved on this
    /// computer.
    Optional<RunMarker> foreignMarker() {
        return marker.get()
                .filter(_ -> loaded.get())
                .filter(found -> !run.get().map(RunState::id).equals(Optional.of(found.run())));
    }

    /// Passes a request of the user to the runner; a refusal is shown in the view.
    void request(Consumer<RollingControl> request) {
        request(request, () -> {});
    }

    void request(Consumer<RollingControl> request, Runnable accepted) {
        busy.set(true);
        problems.set(List.of());
        call(
                runner -> {
                    request.accept(runner);
                    return true;
                },
                _ -> {
                    busy.set(false);
                    accepted.run();
                },
                refusals -> {
                    busy.set(false);
                    report(refusals);
                });
    }

    private void report(List<Remark> refusals) {
        problems.set(refusals);
        if (!isShown()) {
            tell(Tone.DANGER, refusals.getFirst().sentences());
        }
    }

    /// Calls the runner in the background; the callbacks run on the FX thread.
    <T> void call(
            Function<RollingControl, T> work, Consumer<T> done, Consumer<List<Remark>> refused) {
        context.tasks()
                .start(
                        "rolling maintenance",
                        context.lifetime(),
                        () -> blocking(work),
                        result -> {
                            refresh();
                            done.accept(result);
                        },
                        failure -> {
                            refresh();
                            refused.accept(reasons(failure));
                        });
    }

    /// Calls the runner on this thread, which must not be the FX thread.
    <T> T blocking(Function<RollingControl, T> work) {
        var runner = runner();
        try {
            return work.apply(runner);
        } finally {
            // Closes the runner if the session was closed meanwhile, since `work` may have started
            // a rolling run after that.
            if (closed) {
                runner.close();
            }
        }
    }

    static List<Remark> reasons(Throwable failure) {
        return failure instanceof RefusedException refused
                ? refused.remarks()
                : List.of(
                        new Remark(
                                Tone.DANGER, Phrase.of("rolling.failed"), ErrorTexts.of(failure)));
    }

    private synchronized RollingControl runner() {
        var runner = control;
        if (runner == null) {
            runner = factory.get();
            control = runner;
            context.lifetime().atEnd(runner.subscribe(_ -> queueRefresh())::close);
        }
        return runner;
    }

    private void queueRefresh() {
        if (refreshQueued.compareAndSet(false, true)) {
            FxThread.later(this::refresh);
        }
    }

    private void refresh() {
        refreshQueued.set(false);
        var runner = control;
        if (runner == null || context.lifetime().hasEnded()) {
            return;
        }
        var before = run.get();
        var now = runner.state();
        if (!now.equals(before)) {
            run.set(now);
            if (now.flatMap(RunState::hold).isEmpty()) {
                forgetPause();
            }
            before.filter(RollingSession::isDriven)
                    .ifPresent(earlier -> now.ifPresent(later -> announce(earlier, later)));
        }
    }

    /// Raises an alert when the run pauses or is interrupted, and shows a notice when it pauses or
    /// ends while another view is displayed.
    private void announce(RunState earlier, RunState later) {
        if (later.status() == Status.INTERRUPTED) {
            // Keeps the cause of the interruption, such as a full disk: the run's file, which is
            // read again later, does not contain it.
            problems.set(later.notes().stream().skip(earlier.notes().size()).toList());
        }
        boolean otherHold =
                later.hold()
                        .filter(hold -> earlier.hold().filter(hold::asksTheSame).isEmpty())
                        .isPresent();
        if (!otherHold && isDriven(later)) {
            return;
        }
        var now = context.shell().messages().get().moments().now();
        var first = new RunSummary(later).remarks(now).getFirst();
        if (!later.hasEnded()) {
            var paused =
                    new Remark(Tone.CAUTION, Phrase.of("shell.alert.paused"), first.sentences());
            context.shell().alerts().raise(paused, () -> isAt(later.status()));
        }
        if (isShown()) {
            return;
        }
        forgetPause();
        if (otherHold) {
            pause = Optional.of(tell(Tone.CAUTION, Phrase.of("rolling.paused", first.headline())));
        } else {
            tell(first.tone(), first.headline());
        }
    }

    private boolean isAt(Status status) {
        return run.get().filter(now -> now.status() == status).isPresent();
    }

    private void forgetPause() {
        pause.ifPresent(context.shell().notices()::remove);
        pause = Optional.empty();
    }

    private boolean isShown() {
        return context.shell()
                .views()
                .shown()
                .get()
                .filter(view -> view.place() == View.Place.ROLLING)
                .isPresent();
    }

    private WindowNotice tell(Tone tone, Phrase text) {
        var views = context.shell().views();
        var show =
                new WindowNotice.Choice(
                        Phrase.of("rolling.show"), () -> views.show(View.Place.ROLLING));
        var notice = new WindowNotice(tone, text, isShown() ? List.of() : List.of(show));
        context.shell().tell(notice);
        return notice;
    }

    /// Closes the runner, so that this console stops executing the run. Blocks; may be called on
    /// any thread.
    void close() {
        closed = true;
        var runner = control;
        if (runner != null) {
            runner.close();
        }
    }
}
