package dev.pileus.model.change.readback;

import java.util.List;

/// The task of a step that states its expected results. They are read back after the plan's last
/// step, if this step has completed.
public interface Expecting extends ServerChange {
    /// Returns the expected results; does not block.
    List<Postcondition> postconditions();

    /// Returns the expected results of a task; empty if it states none.
    static List<Postcondition> of(Object task) {
        return task instanceof Expecting expecting ? expecting.postconditions() : List.of();
    }
}
