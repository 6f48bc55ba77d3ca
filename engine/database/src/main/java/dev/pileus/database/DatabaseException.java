package dev.pileus.database;

import org.jspecify.annotations.Nullable;

/// Thrown when a database operation fails or is invalid.
public class DatabaseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DatabaseException(String message) {
        super(message);
    }

    public DatabaseException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /// Thrown when a decision's batch violates a table constraint. Nothing was changed.
    public static final class BrokenConstraintException extends DatabaseException {
        private static final long serialVersionUID = 1L;

        private final transient WriteOutcome.BrokenConstraint outcome;

        public BrokenConstraintException(WriteOutcome.BrokenConstraint outcome) {
            super(outcome.message());
            this.outcome = outcome;
        }

        public WriteOutcome.Kind kind() {
            return outcome.kind();
        }
    }

    /// Thrown while this member cannot apply the log, for example because its disk is full. The
    /// member retries periodically and resumes once the cause is gone.
    public static final class HaltedException extends DatabaseException {
        private static final long serialVersionUID = 1L;

        public HaltedException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /// Thrown when no majority of the voters answers in time. The outcome of a write is then
    /// unknown: it may still be applied, but never twice.
    public static final class NoLeaderException extends DatabaseException {
        private static final long serialVersionUID = 1L;

        public NoLeaderException(String message) {
            super(message);
        }

        public NoLeaderException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /// Thrown when a write exceeds the size limit of a log entry (4 MiB). Nothing was written.
    public static final class TooLargeException extends DatabaseException {
        private static final long serialVersionUID = 1L;

        public TooLargeException(String message) {
            super(message);
        }
    }
}
