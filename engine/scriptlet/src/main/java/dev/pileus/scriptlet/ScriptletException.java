package dev.pileus.scriptlet;

import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reports that a scriptlet is invalid, has refused a placement, or has failed. The message is the
/// one that Incus gives.
public final class ScriptletException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int LONGEST_TEXT = 4096;

    private final Kind kind;
    private final transient @Nullable SourcePosition position;

    /// The reason why a scriptlet gave no result.
    public enum Kind {
        /// The scriptlet does not compile, or does not define `instance_placement` correctly.
        INVALID,
        /// The scriptlet refused the placement by calling `fail`.
        REFUSED,
        /// The scriptlet had a runtime error, or its function returned a value other than `None`.
        FAILED,
        /// The scriptlet exceeded its limit of steps, memory, nesting depth or time. Incus, which
        /// limits only time, may run it to its end.
        STOPPED
    }

    ScriptletException(Kind kind, String message, @Nullable SourcePosition position) {
        super(shorten(message));
        this.kind = kind;
        this.position = position;
    }

    static ScriptletException of(String prefix, StarlarkException cause) {
        var kind =
                switch (cause.kind()) {
                    case SYNTAX -> Kind.INVALID;
                    case FAIL -> Kind.REFUSED;
                    case EVALUATION -> Kind.FAILED;
                    case LIMIT, CANCELLED -> Kind.STOPPED;
                };
        return new ScriptletException(
                kind, prefix + cause.getMessage(), cause.position().orElse(null));
    }

    /// Truncates a scriptlet's log or error message to 4,096 characters, so that it suits logs and
    /// responses.
    static String shorten(String text) {
        return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "…" : text;
    }

    public Kind kind() {
        return kind;
    }

    public Optional<SourcePosition> position() {
        return Optional.ofNullable(position);
    }

    /// Returns the error message, with line and column appended for a runtime error. The message of
    /// a `fail` call gets no position, and that of a syntax error already starts with one.
    public String describe() {
        var message = Objects.requireNonNull(getMessage());
        return position == null || kind == Kind.INVALID || kind == Kind.REFUSED
                ? message
                : message + " (line " + position.line() + ", column " + position.column() + ")";
    }
}
