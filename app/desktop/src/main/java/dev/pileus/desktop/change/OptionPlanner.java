package dev.pileus.desktop.change;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/// Computes the plan of the option that is chosen in a dialog: at once, or in the background if a
/// placement scriptlet may have to run. FX thread only.
final class OptionPlanner {
    private final BooleanProperty pending = new SimpleBooleanProperty();
    private final LatestTask<Supplier<Runnable>, Runnable> background;
    private final Consumer<PlannedChange> planned;
    private Optional<PlanOption> chosen = Optional.empty();

    /// A counter that increases whenever the plans being computed in the background become
    /// outdated, so that they are discarded.
    private long generation;

    OptionPlanner(
            Tasks tasks,
            Lifetime lifetime,
            Consumer<PlannedChange> planned,
            Consumer<Throwable> failed) {
        this.planned = planned;
        background =
                new LatestTask<>(
                        tasks,
                        "compute a plan",
                        lifetime,
                        Supplier::get,
                        Runnable::run,
                        failure -> {
                            pending.set(true);
                            failed.accept(failure);
                        });
    }

    /// Returns whether the plan for the chosen option is still missing. The plan on the screen must
    /// not be run meanwhile.
    ReadOnlyBooleanProperty pending() {
        return pending;
    }

    void plan(PlanOption option, ClusterImage image) {
        if (!chosen.equals(Optional.of(option))) {
            chosen = Optional.of(option);
            generation++;
            pending.set(true);
        }
        if (!option.scripted().test(image)) {
            generation++;
            deliver(option.plan());
            return;
        }
        long asked = generation;
        var computation = option.planner().get();
        background.take(() -> {
            var change = computation.get();
            return () -> {
                if (asked == generation) {
                    deliver(change);
                }
            };
        });
    }

    private void deliver(PlannedChange change) {
        planned.accept(change);
        pending.set(false);
    }
}
