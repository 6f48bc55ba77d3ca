package dev.pileus.domain;

import dev.pileus.api.ApiException;

/// Turns an interrupt into an API error, for callers that cannot throw `InterruptedException`.
public final class Interrupts {
    private Interrupts() {}

    /// Returns the result of blocking work.
    ///
    /// @throws ApiException 500 "SUBJECT was interrupted", with the thread's interrupt flag set
    public static <T> T call(String subject, ScopedValue.CallableOp<T, InterruptedException> work) {
        try {
            return work.call();
        } catch (InterruptedException e) {
            throw failure(subject + " was interrupted");
        }
    }

    /// Works as [#call], for work without a result.
    public static void run(String subject, Work work) {
        try {
            work.run();
        } catch (InterruptedException e) {
            throw failure(subject + " was interrupted");
        }
    }

    /// Restores the interrupt flag after an `InterruptedException`, and returns a 500 error.
    public static ApiException failure(String text) {
        Thread.currentThread().interrupt();
        return new ApiException(500, text);
    }

    /// Work that blocks and can be interrupted.
    @FunctionalInterface
    public interface Work {
        void run() throws InterruptedException;
    }
}
