package dev.pileus.starlark.value;

import dev.pileus.starlark.source.StarlarkException;
import java.util.function.Supplier;

/// Enforces the [RunLimits] of the run on the current thread, and notices its interruption.
///
/// The budget is a scoped value, so that `hashCode` and `equals` of dictionary keys are charged
/// too. Outside of a run nothing is charged. An operation whose result can be much larger than its
/// operands calls [#reserve] before it allocates.
public final class RunBudget {
    /// The estimated size in bytes of a small object, and of a list element including the number
    /// that it holds.
    public static final int OBJECT = 32;

    private static final int BYTES_PER_STEP = 16;
    private static final ScopedValue<RunBudget> CURRENT = ScopedValue.newInstance();

    private final RunLimits limits;
    private long steps;
    private long bytes;
    private int depth;

    public RunBudget(RunLimits limits) {
        this.limits = limits;
    }

    /// Runs an action, and charges its steps and memory to this budget. Successive actions share
    /// the budget.
    public <T> T run(Supplier<T> action) {
        return ScopedValue.where(CURRENT, this).call(action::get);
    }

    /// Returns the steps charged so far.
    public long steps() {
        return steps;
    }

    /// Charges execution steps to the budget of the current Starlark run.
    ///
    /// @throws StarlarkException if the step limit is exceeded, or if the thread is interrupted
    public static void step(long count) {
        if (!CURRENT.isBound()) {
            return;
        }
        var budget = CURRENT.get();
        budget.steps += count;
        if (budget.steps > budget.limits.steps()) {
            throw exceeded("too many steps");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new StarlarkException(
                    StarlarkException.Kind.CANCELLED,
                    "Starlark computation cancelled: interrupted");
        }
    }

    /// Charges the current run the steps for reading or copying `length` bytes.
    public static void scan(long length) {
        step(1 + length / BYTES_PER_STEP);
    }

    /// Fails unless `size` bytes are left in the current run's memory budget. Charges nothing.
    public static void reserve(long size) {
        if (CURRENT.isBound() && size > CURRENT.get().limits.bytes() - CURRENT.get().bytes) {
            throw exceeded("too much memory");
        }
    }

    /// Charges `size` bytes to the current run's memory budget, and fails if fewer are left.
    public static void allocate(long size) {
        reserve(size);
        if (CURRENT.isBound()) {
            CURRENT.get().bytes += size;
        }
    }

    /// Charges a step and enters a level of recursion. Call [#leave] in a `finally` block.
    public static void enter() {
        step(1);
        if (CURRENT.isBound()) {
            var budget = CURRENT.get();
            if (budget.depth >= budget.limits.depth()) {
                throw exceeded("nesting too deep");
            }
            budget.depth++;
        }
    }

    public static void leave() {
        if (CURRENT.isBound()) {
            CURRENT.get().depth--;
        }
    }

    static StarlarkException exceeded(String reason) {
        return new StarlarkException(
                StarlarkException.Kind.LIMIT, "Starlark computation cancelled: " + reason);
    }
}
