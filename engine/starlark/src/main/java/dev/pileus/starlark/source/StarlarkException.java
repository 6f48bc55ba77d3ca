package dev.pileus.starlark.source;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reports that a program is invalid, has failed, or was stopped. The message has no position.
public final class StarlarkException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Kind kind;
    private final transient @Nullable SourcePosition position;

    /// The reason why a program did not complete.
    public enum Kind {
        /// The text is not a valid program.
        SYNTAX,
        /// An operation failed, such as a division by zero.
        EVALUATION,
        /// The program called `fail`.
        FAIL,
        /// The program exceeded its steps, memory or depth.
        LIMIT,
        /// The thread was interrupted.
        CANCELLED
    }

    public StarlarkException(Kind kind, String message) {
        this(kind, message, null);
    }

    private StarlarkException(Kind kind, String message, @Nullable SourcePosition position) {
        super(message, null, false, false);
        this.kind = kind;
        this.position = position;
    }

    /// Returns a syntax error at a position in the program's source.
    public static StarlarkException syntax(SourcePosition position, String message) {
        return new StarlarkException(Kind.SYNTAX, message, position);
    }

    /// Returns the error for a failed operation. The evaluator adds the position.
    public static StarlarkException failure(String message) {
        return new StarlarkException(Kind.EVALUATION, message);
    }

    /// Runs an action and returns its result. If it throws an evaluation error, rethrows that with
    /// `prefix` before the message.
    public static <T> T prefixing(String prefix, Supplier<T> action) {
        try {
            return action.get();
        } catch (StarlarkException e) {
            throw e.kind == Kind.EVALUATION
                    ? new StarlarkException(e.kind, prefix + e.getMessage(), e.position)
                    : e;
        }
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /// Returns the source position of a syntax error, or of the innermost expression or statement
    /// that failed; empty for an error raised while no code of the program was running.
    public Optional<SourcePosition> position() {
        return Optional.ofNullable(position);
    }

    /// Returns this error with the given position, unless it already has one.
    public StarlarkException at(SourcePosition place) {
        return position == null ? new StarlarkException(kind, getMessage(), place) : this;
    }
}
