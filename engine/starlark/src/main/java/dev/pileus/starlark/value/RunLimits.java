package dev.pileus.starlark.value;

/// The resources that one run of a program may use.
///
/// @param steps evaluated expressions and statements, plus the work inside built-in operations
/// @param bytes the estimated size of all values that the run creates, including discarded ones
/// @param depth nested expressions, blocks and calls, plus the nesting of a value being printed or
///   hashed
public record RunLimits(long steps, long bytes, int depth) {
    /// The default limits: steps for a few seconds of computation, 32 MiB, and a nesting depth that
    /// fits the default thread stack.
    public static final RunLimits DEFAULT = new RunLimits(50_000_000, 32L << 20, 400);

    public RunLimits {
        if (steps <= 0 || bytes <= 0 || bytes > 1L << 30 || depth <= 0) {
            throw new IllegalArgumentException("Limits must be positive, and memory at most 1 GiB");
        }
    }
}
