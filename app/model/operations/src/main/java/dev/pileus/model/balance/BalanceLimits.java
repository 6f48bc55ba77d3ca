package dev.pileus.model.balance;

/// What a proposal may contain.
///
/// @param liveOnly whether to omit the moves that restart an instance
public record BalanceLimits(int maxMoves, boolean liveOnly) {
    public static final BalanceLimits DEFAULT = new BalanceLimits(Integer.MAX_VALUE, false);

    public BalanceLimits {
        if (maxMoves < 1) {
            throw new IllegalArgumentException("maxMoves must be at least 1: " + maxMoves);
        }
    }
}
