package dev.pileus.model.members;

import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Stage;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Keeps the furthest stage observed for each row of a running plan. Operations and instances are
/// read at different times, so a newer reading can show an earlier stage. Not thread-safe.
public final class ObservedStates {
    private static final List<State> ORDER =
            Arrays.stream(Stage.values()).map(MaintenancePlan::state).toList();

    private final Map<Object, State> furthest = new LinkedHashMap<>();

    /// Merges newly observed progress into that of the plan's table rows, and returns the most
    /// advanced stage seen so far for each row.
    public Map<Object, State> advance(Map<Object, State> seen) {
        seen.forEach((row, state) -> furthest.merge(row, state, ObservedStates::later));
        return new LinkedHashMap<>(furthest);
    }

    private static State later(State before, State now) {
        return ORDER.indexOf(now) < ORDER.indexOf(before) ? before : now;
    }
}
