package dev.pileus.desktop.alerts;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/// Collects the alerts that are raised while the window is in the background, and delivers them
/// together, at most once a minute. FX thread only.
public final class Alerts {
    /// The time for which an alert waits for others of the same cause.
    static final Duration GATHERING = Duration.ofSeconds(3);

    /// The shortest time between two deliveries.
    static final Duration GAP = Duration.ofMinutes(1);

    /// The most headlines that a delivery lists below its first one.
    private static final int LISTED = 3;

    private final Scheduler scheduler;
    private final BooleanProperty foreground = new SimpleBooleanProperty(true);
    private final List<Alert> pending = new ArrayList<>();
    private Consumer<Remark> receiver = _ -> {};
    private boolean scheduled;

    private record Alert(Remark remark, BooleanSupplier current) {}

    /// Runs a task on the FX thread after a delay.
    @FunctionalInterface
    interface Scheduler {
        void schedule(Duration delay, Runnable task);
    }

    public Alerts() {
        this(Alerts::schedule);
    }

    Alerts(Scheduler scheduler) {
        this.scheduler = scheduler;
        foreground.subscribe((_, _) -> pending.clear());
    }

    /// Whether the window has the focus, in which case it shows the trouble itself.
    public BooleanProperty foreground() {
        return foreground;
    }

    /// Sets what receives the merged alerts.
    public void deliverTo(Consumer<Remark> receiver) {
        this.receiver = receiver;
    }

    /// Raises an alert, unless the window is in the foreground.
    ///
    /// @param current whether the alert still holds; asked once, just before it is delivered
    public void raise(Remark remark, BooleanSupplier current) {
        if (foreground.get()) {
            return;
        }
        pending.add(new Alert(remark, current));
        if (!scheduled) {
            scheduled = true;
            scheduler.schedule(GATHERING, this::deliver);
        }
    }

    private void deliver() {
        var due =
                pending.stream()
                        .filter(alert -> alert.current().getAsBoolean())
                        .map(Alert::remark)
                        .distinct()
                        .toList();
        pending.clear();
        scheduled = !due.isEmpty();
        if (scheduled) {
            scheduler.schedule(GAP, this::deliver);
            receiver.accept(merged(due));
        }
    }

    /// Returns a single remark as it is, or else the first headline above the other ones.
    private static Remark merged(List<Remark> remarks) {
        var first = remarks.getFirst();
        if (remarks.size() == 1) {
            return first;
        }
        var lines = new ArrayList<Phrase>();
        remarks.stream().skip(1).limit(LISTED).map(Remark::headline).forEach(lines::add);
        int omitted = remarks.size() - 1 - lines.size();
        if (omitted > 0) {
            lines.add(Phrase.more(omitted));
        }
        return new Remark(first.tone(), first.headline(), new Phrase.Joined("\n", lines));
    }

    private static void schedule(Duration delay, Runnable task) {
        var pause = new PauseTransition(javafx.util.Duration.millis((double) delay.toMillis()));
        pause.setOnFinished(_ -> task.run());
        pause.play();
    }
}
