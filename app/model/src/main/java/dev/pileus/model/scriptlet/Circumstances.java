package dev.pileus.model.scriptlet;

/// One of the states in which a server may find the cluster when it runs a scriptlet.
///
/// @param executing the member that runs the scriptlet
/// @param evacuating whether that member is being evacuated, and so is no candidate
/// @param lingering how many of the newest moves still count as creations on their targets
public record Circumstances(
        String executing, boolean evacuating, PredictedMoves moves, int lingering, Order order) {
    /// The order of candidates.
    public enum Order {
        /// As in the member list; Incus up to 6.0.2 and LXD do not sort.
        LISTED,
        /// The fewest instances first, and otherwise as in the member list.
        FEWEST_FIRST,
        /// The fewest instances first, and otherwise against the member list.
        TIES_REVERSED,
        /// The most instances first. No server does so; it reveals whether the order matters.
        REVERSED,
        /// As [#FEWEST_FIRST] with the first member last, for the same purpose.
        ROTATED
    }

    public Circumstances in(Order other) {
        return new Circumstances(executing, evacuating, moves, lingering, other);
    }

    public Circumstances after(PredictedMoves other, int stillCounted) {
        return new Circumstances(executing, evacuating, other, stillCounted, order);
    }
}
