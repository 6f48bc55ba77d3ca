package dev.pileus.model.instances.mover;

import dev.pileus.model.change.StepContext;

/// Brings one disk to the target. [Mover] calls each stage for all disks of a move before the next
/// stage. Methods block, and throw as a task does.
interface Carrier {
    /// Copies the disk, or what has changed since the last round, while the instances run.
    ///
    /// @param round counts from 1
    default void copyAhead(StepContext context, int round) {}

    /// Does what need not wait for the stop.
    default void prepareStop(StepContext context) {}

    /// Completes the copy, now that nothing writes to the disk.
    default void copyRest(StepContext context) {}

    /// Makes the instance one of the target. All volumes are there by now.
    default void switchOver(StepContext context) {}
}
