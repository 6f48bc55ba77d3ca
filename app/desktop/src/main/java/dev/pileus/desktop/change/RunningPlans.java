package dev.pileus.desktop.change;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// The changes that are running, oldest first. Several may have the same subject, such as an
/// evacuation and an edit of one member. FX thread only.
final class RunningPlans {
    private final ObservableList<RunningPlan> entries = FXCollections.observableArrayList();
    private final Map<Subject, PlanRun> latest = new HashMap<>();
    private int started;

    /// A change that is running, with its job and progress.
    ///
    /// @param id identifies the change in the activity pane
    record RunningPlan(String id, PlanJob job, PlanRun run) {}

    RunningPlan add(PlanJob job, PlanRun run) {
        var entry = new RunningPlan("plan " + ++started, job, run);
        entries.add(entry);
        latest.put(job.subject(), run);
        return entry;
    }

    void remove(RunningPlan entry) {
        entries.remove(entry);
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    List<PlannedChange> changes() {
        return entries.stream().map(entry -> entry.run().original()).toList();
    }

    ObservableValue<Boolean> includes(Class<? extends PlannedChange> type) {
        return Bindings.createBooleanBinding(
                () -> changes().stream().anyMatch(type::isInstance), entries);
    }

    /// Returns how many changes have been started so far.
    int started() {
        return started;
    }

    Optional<RunningPlan> withId(String id) {
        return entries.stream().filter(entry -> entry.id().equals(id)).findFirst();
    }

    /// Returns the most recently started change to an entity, even if it has ended.
    Optional<PlanRun> latest(Subject subject) {
        return Optional.ofNullable(latest.get(subject));
    }

    /// Returns the oldest running change to exactly this entity.
    Optional<RunningPlan> of(Subject subject) {
        return entries.stream().filter(entry -> entry.job().subject().equals(subject)).findFirst();
    }

    /// Returns whether a running change affects the entity or, for a multiple selection, any entity
    /// in it.
    boolean concerns(Subject subject) {
        var asked = Set.copyOf(subject.all());
        return entries.stream()
                .flatMap(entry -> entry.job().subject().all().stream())
                .anyMatch(asked::contains);
    }
}
