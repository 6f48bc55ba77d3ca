package dev.pileus.model.internal.readback;

import dev.pileus.client.ClientException;

/// Tells a change that has failed from one whose end was not seen.
public final class LostAnswers {
    private LostAnswers() {}

    /// Returns whether the server may have made the change, or may still be making it. The caller
    /// must then neither undo its preparations nor report that nothing has happened.
    public static boolean mayHaveTakenEffect(Throwable failure) {
        return switch (failure) {
            case ClientException lost ->
                    lost.isOutcomeUnknown() || lost.request().startsWith("GET /1.0/operations/");
            case UnfinishedException _ -> true;
            default -> failure.getCause() != null && mayHaveTakenEffect(failure.getCause());
        };
    }

    /// The cause of a failed wait for an operation that is still running or forgotten.
    public static final class UnfinishedException extends Exception {
        private static final long serialVersionUID = 1L;

        public UnfinishedException(String operation) {
            super("The end of operation " + operation + " was not seen");
        }
    }
}
