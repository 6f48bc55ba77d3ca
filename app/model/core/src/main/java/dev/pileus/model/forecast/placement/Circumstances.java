package dev.pileus.model.forecast.placement;

/// One possible state of the cluster at the moment when the server runs a placement scriptlet.
///
/// @param executing the member that runs the scriptlet
/// @param evacuating whether that member is being evacuated, and so is no candidate
/// @param lingering how many of the most recently moved instances the server still counts a second
///   time on their target members, as pending creations
record Circumstances(
        String executing, boolean evacuating, PredictedMoves moves, int lingering, Order order) {
    /// The order in which the candidate members are passed to the placement scriptlet.
    enum Order {
        /// The candidates are in member list order; Incus up to 6.0.2 and LXD do not sort them.
        LISTED,
        /// The candidates with the fewest instances come first; ties are in member list order.
        FEWEST_FIRST,
        /// The candidates with the fewest instances come first; ties are in reverse member list
        /// order.
        TIES_REVERSED,
        /// The candidates with the most instances come first. No server sorts so; it tests whether
        /// the scriptlet depends on the order.
        REVERSED,
        /// The candidates are sorted by fewest instances, with the first moved to the end, to test
        /// whether the scriptlet depends on the order.
        ROTATED
    }

    Circumstances in(Order other) {
        return new Circumstances(executing, evacuating, moves, lingering, other);
    }

    Circumstances after(PredictedMoves other, int stillCounted) {
        return new Circumstances(executing, evacuating, other, stillCounted, order);
    }
}
